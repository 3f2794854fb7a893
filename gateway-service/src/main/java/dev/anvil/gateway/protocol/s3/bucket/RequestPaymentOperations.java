package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.xml.XmlReader;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Serves GetBucketRequestPayment and PutBucketRequestPayment. {@link RequesterPaysGate} enforces the setting as far as
 * possible without billing.
 */
@Component
final class RequestPaymentOperations implements S3OperationProvider {
    private final BucketSettingStore settings;

    RequestPaymentOperations(BucketSettingStore settings) {
        this.settings = settings;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_REQUEST_PAYMENT, this::get),
                onBucket(S3Operation.PUT_BUCKET_REQUEST_PAYMENT, this::put));
    }

    /** By default the bucket's owner pays. */
    private S3Response get(S3Request.OfBucket request) {
        String payer = RequesterPaysGate.payerOf(settings.current(request));
        return S3Response.ok()
                .xml(xml -> xml.openRoot("RequestPaymentConfiguration")
                        .element("Payer", payer)
                        .close());
    }

    private S3Response put(S3Request.OfBucket request) {
        String payer = XmlReader.parse(
                settings.body(request),
                "RequestPaymentConfiguration",
                root -> SettingXmlValidation.oneOf(
                        root, "Payer", Set.of(RequesterPaysGate.OWNER, RequesterPaysGate.REQUESTER)));
        settings.put(request, BucketSetting.REQUEST_PAYMENT, payer);
        return S3Response.ok();
    }
}
