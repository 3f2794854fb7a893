package dev.anvil.catalogue.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class LifecycleRulesTest {
    private static final Instant MODIFIED = Instant.parse("2026-11-20T10:30:00Z");
    private static final LifecycleRules RULES = LifecycleDocumentParser.parse("""
            <LifecycleConfiguration xmlns="http://s3.amazonaws.com/doc/2006-03-01/">
              <Rule><ID>logs</ID><Status>Enabled</Status><Filter><And><Prefix>a/logs/</Prefix>
                <Tag><Key>keep</Key><Value>no</Value></Tag></And></Filter><Expiration><Days>3</Days></Expiration></Rule>
              <Rule><ID>old</ID><Status>Enabled</Status><Prefix>a/</Prefix>
                <Expiration><Date>2030-01-01T00:00:00Z</Date></Expiration>
                <NoncurrentVersionExpiration><NoncurrentDays>2</NoncurrentDays>
                  <NewerNoncurrentVersions>1</NewerNoncurrentVersions></NoncurrentVersionExpiration>
                <AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation>
                </AbortIncompleteMultipartUpload></Rule>
              <Rule><ID>markers</ID><Status>Enabled</Status><Filter><Prefix>a/m</Prefix></Filter>
                <Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration></Rule>
              <Rule><ID>off</ID><Status>Disabled</Status><Prefix/><Expiration><Days>1</Days></Expiration></Rule>
            </LifecycleConfiguration>""");

    @Test
    void daysEndAtMidnightUtc() {
        assertThat(LifecycleCalendar.DEFAULT.due(MODIFIED, 1)).isEqualTo("2026-11-22T00:00:00Z");
        assertThat(LifecycleCalendar.DEFAULT.due(Instant.parse("2026-11-20T00:00:00Z"), 1))
                .isEqualTo("2026-11-21T00:00:00Z");
        assertThat(new LifecycleCalendar(Duration.ofSeconds(10)).due(MODIFIED, 2))
                .isEqualTo("2026-11-20T10:30:20Z");
    }

    @Test
    void earliestMatchingRuleApplies() {
        assertThat(RULES.currentVersionExpiration(
                        LifecycleCalendar.DEFAULT, "a/logs/x", 1, MODIFIED, () -> Map.of("keep", "no")))
                .hasValue(new LifecycleRules.Due(Instant.parse("2026-11-24T00:00:00Z"), "logs"));
        assertThat(RULES.currentVersionExpiration(LifecycleCalendar.DEFAULT, "a/logs/x", 1, MODIFIED, Map::of))
                .hasValue(new LifecycleRules.Due(Instant.parse("2030-01-01T00:00:00Z"), "old"));
        assertThat(RULES.currentVersionExpiration(LifecycleCalendar.DEFAULT, "b", 1, MODIFIED, Map::of))
                .isEmpty();
    }

    @Test
    void noncurrentVersionsExpireByAgeAndNumber() {
        Instant now = Instant.parse("2026-11-23T00:00:00Z");
        assertThat(RULES.noncurrentExpiration(LifecycleCalendar.DEFAULT, "a/x", 1, MODIFIED, 1, now, Map::of))
                .isPresent();
        assertThat(RULES.noncurrentExpiration(LifecycleCalendar.DEFAULT, "a/x", 1, MODIFIED, 0, now, Map::of))
                .isEmpty();
        assertThat(RULES.noncurrentExpiration(
                        LifecycleCalendar.DEFAULT, "a/x", 1, MODIFIED, 1, now.minusSeconds(1), Map::of))
                .isEmpty();
    }

    @Test
    void deleteMarkersAndUploadsExpire() {
        Instant now = Instant.parse("2026-11-22T00:00:00Z");
        assertThat(RULES.deleteMarkerExpiration(LifecycleCalendar.DEFAULT, "a/m1", MODIFIED)
                        .filter(now::isAfter))
                .isPresent();
        assertThat(RULES.deleteMarkerExpiration(LifecycleCalendar.DEFAULT, "a/x", MODIFIED)
                        .filter(now::isAfter))
                .isEmpty();
        assertThat(RULES.isUploadDue(LifecycleCalendar.DEFAULT, "a/x", MODIFIED, now))
                .isTrue();
        assertThat(RULES.isUploadDue(LifecycleCalendar.DEFAULT, "a/x", MODIFIED, now.minusSeconds(1)))
                .isFalse();
    }

    @Test
    void commonPrefixCoversAllRules() {
        assertThat(RULES.commonPrefix()).isEqualTo("a/");
    }
}
