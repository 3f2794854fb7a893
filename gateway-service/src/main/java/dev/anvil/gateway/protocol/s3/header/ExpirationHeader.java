package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.lifecycle.LifecycleCalendar;
import dev.anvil.catalogue.lifecycle.LifecycleDocumentParser;
import dev.anvil.catalogue.lifecycle.LifecycleRules;
import dev.anvil.gateway.backend.cache.ParsedSettings;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.model.ObjectKey;
import dev.anvil.s3.http.HttpDates;
import dev.anvil.s3.xml.UrlEncoding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Creates {@code x-amz-expiration}: the expiry of an object by the lifecycle of its bucket, and the rule. */
public final class ExpirationHeader {
    private static final ParsedSettings<Optional<LifecycleRules>> RULES = new ParsedSettings<>(
            bucket -> bucket.setting(BucketSetting.LIFECYCLE).map(LifecycleDocumentParser::parse));

    private ExpirationHeader() {}

    public static S3Response addTo(
            S3Response response, Bucket bucket, ObjectKey key, long size, Instant modified, List<Tag> tags) {
        return RULES.of(bucket)
                .flatMap(rules -> rules.currentVersionExpiration(
                        LifecycleCalendar.DEFAULT,
                        key.value(),
                        size,
                        modified,
                        () -> tags.stream().collect(Collectors.toMap(Tag::key, Tag::value))))
                .map(due -> response.header(
                        "x-amz-expiration",
                        "expiry-date=\"" + HttpDates.format(due.when()) + "\", rule-id=\""
                                + UrlEncoding.encode(due.rule()) + "\""))
                .orElse(response);
    }
}
