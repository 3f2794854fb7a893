package dev.anvil.console.bucket;

import static dev.anvil.console.bucket.SettingSummaries.OFF;

import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.Replication;
import dev.anvil.api.v1.History;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.Listings;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.Replications;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.console.page.TemplateValueFormatter;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.Quota;
import dev.anvil.status.QuotaProtoConverter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import software.amazon.awssdk.services.s3.S3Client;

/** All settings of a bucket with a summary each. The controller of the open one adds its form. */
@Component
public final class SettingsOverview {

    private static final TemplateValueFormatter FORMAT = new TemplateValueFormatter();

    private final S3ClientFactory s3;
    private final GatewayClient gateway;

    SettingsOverview(S3ClientFactory s3, GatewayClient gateway) {
        this.s3 = s3;
        this.gateway = gateway;
    }

    /** Sets {@code sections} and {@code access}, and returns the latter. */
    public BucketOverview add(String bucket, ConsoleSession session, Model model) {
        BucketOverview overview = BucketOverview.of(gateway.buckets(session), bucket, "");
        S3Client client = s3.as(session);
        BiFunction<BucketSettingDocument, String, SettingRow.Source> row = (setting, icon) -> new SettingRow.Source(
                setting.path(),
                setting.title(),
                icon,
                () -> SettingSummaries.of(setting, setting.read(client, bucket), overview.isPublic()));
        List<SettingRow.Source> protection = new ArrayList<>(List.of(
                new SettingRow.Source(
                        "history",
                        "History",
                        "history",
                        () -> gateway.historyOf(session, bucket, overview)
                                .map(SettingsOverview::summary)
                                .orElse(SettingRow.HIDDEN)),
                row.apply(BucketSettingDocument.VERSIONING, "copy"),
                row.apply(BucketSettingDocument.LOCK, "lock"),
                row.apply(BucketSettingDocument.ENCRYPTION, "key")));
        List<SettingRow.Source> management = new ArrayList<>(List.of(
                row.apply(BucketSettingDocument.LIFECYCLE, "clock"),
                row.apply(BucketSettingDocument.EVENTS, "activity"),
                row.apply(BucketSettingDocument.ACCESS_LOGS, "audit"),
                row.apply(BucketSettingDocument.TAGS, "tag")));
        if (gateway.isAdministrator(session)) {
            protection.add(new SettingRow.Source(
                    "replication",
                    "Replication",
                    "server",
                    () -> replicationsOf(bucket, session).stream()
                            .map(each -> "To " + Replications.url(each.getTarget()) + ": " + Replications.state(each))
                            .reduce((first, second) -> first + "; " + second)
                            .orElse(OFF)));
            management.add(new SettingRow.Source(
                    "quota",
                    "Quota",
                    "drive",
                    () -> summary(QuotaProtoConverter.quota(gateway.administration(session)
                            .buckets()
                            .getBucket(LookUpBucketRequest.newBuilder()
                                    .setName(bucket)
                                    .build())
                            .getQuota()))));
        }
        Map<String, List<SettingRow.Source>> sections = new LinkedHashMap<>();
        sections.put("Protection", protection);
        sections.put(
                "Sharing",
                List.of(
                        row.apply(BucketSettingDocument.PUBLIC_ACCESS, "globe"),
                        row.apply(BucketSettingDocument.POLICY, "shield"),
                        row.apply(BucketSettingDocument.CORS, "link"),
                        row.apply(BucketSettingDocument.WEBSITE, "text")));
        sections.put("Management", management);
        model.addAttribute("sections", SettingRow.load(sections));
        model.addAttribute("access", overview);
        return overview;
    }

    /** Needs an admin role. */
    public List<Replication> replicationsOf(String bucket, ConsoleSession session) {
        return Listings.replications(gateway.administration(session)).stream()
                .filter(each -> each.getBucket().equals(bucket))
                .toList();
    }

    private static String summary(History history) {
        return HistoryMessages.isOn(history)
                ? "Changes can be undone for " + FORMAT.exactDuration(MessageTimes.duration(history.getRetention()))
                : OFF;
    }

    private static String summary(Quota quota) {
        List<String> limits = new ArrayList<>();
        if (quota.bytes() != null) {
            limits.add(FORMAT.bytes(quota.bytes()));
        }
        if (quota.objects() != null) {
            limits.add(FORMAT.count(quota.objects(), "file", "files"));
        }
        return limits.isEmpty() ? OFF : "At most " + String.join(" and ", limits);
    }
}
