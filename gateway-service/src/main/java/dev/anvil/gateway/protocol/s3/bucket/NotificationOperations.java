package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.background.event.EventTargets;
import dev.anvil.gateway.background.event.NotificationRules;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves the notification configuration of buckets. An empty configuration removes it. */
@Component
final class NotificationOperations implements S3OperationProvider {
    private static final NotificationRules NONE = new NotificationRules(List.of());

    private final BucketSettingStore settings;
    private final EventTargets targets;

    NotificationOperations(BucketSettingStore settings, EventTargets targets) {
        this.settings = settings;
        this.targets = targets;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_NOTIFICATION_CONFIGURATION, this::get),
                onBucket(S3Operation.PUT_BUCKET_NOTIFICATION_CONFIGURATION, this::put));
    }

    private S3Response get(S3Request.OfBucket request) {
        String document = settings.current(request)
                .setting(BucketSetting.NOTIFICATION)
                .orElseGet(() -> XmlWriter.document(NONE::writeTo));
        return S3Response.ok().header("Content-Type", "application/xml").text(document);
    }

    private S3Response put(S3Request.OfBucket request) {
        NotificationRules rules = NotificationRules.parse(settings.body(request));
        targets.requireAll(rules, request.bucket().tenantName());
        if (rules.rules().isEmpty()) {
            settings.remove(request, BucketSetting.NOTIFICATION);
        } else {
            settings.put(request, BucketSetting.NOTIFICATION, XmlWriter.document(rules::writeTo));
        }
        return S3Response.ok();
    }
}
