package dev.anvil.metadata.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange.LegalHoldChange;
import dev.anvil.catalogue.ObjectLockChange.RetentionChange;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.testkit.SeededTest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Two buckets stand for two sites that replicate to each other. */
final class SettingMergeIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final ObjectKey KEY = new ObjectKey("a");

    private final List<BucketId> sites =
            List.of(CATALOGUE.bucket(Versioning.ENABLED), CATALOGUE.bucket(Versioning.ENABLED));
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    private final VersionId version = RegionalCatalogue.versionId();

    /** An acknowledged change of the legal hold. */
    private record Hold(Instant changed, boolean on) {}

    /** The settings of the version at a site, as they are sent to the other one. */
    private record Replica(BucketId target, ObjectAttributes attributes) {}

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @SeededTest
    void sitesAgreeWhateverTheOrderOfArrival(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 40; round++) {
            VersionId replicated = RegionalCatalogue.versionId();
            sites.forEach(site -> store(site, replicated, ObjectAttributes.NONE));
            List<Replica> sent = new ArrayList<>();
            List<Hold> holds = new ArrayList<>();
            for (int step = 0; step < 12; step++) {
                BucketId site = sites.get(random.nextInt(2));
                change(site, replicated, random);
                ObjectAttributes changed = settings(site, replicated);
                Instant held = changed.times().legalHold();
                if (held != null) {
                    holds.add(new Hold(
                            held, Boolean.TRUE.equals(changed.protection().legalHold())));
                }
                sent.add(new Replica(sites.get(1 - sites.indexOf(site)), changed));
                if (random.nextInt(3) == 0) {
                    deliver(sent.get(random.nextInt(sent.size())), replicated);
                }
            }
            Collections.shuffle(sent, random);
            sent.forEach(replica -> deliver(replica, replicated));
            ObjectAttributes first = settings(sites.getFirst(), replicated);
            assertThat(settings(sites.getLast(), replicated))
                    .as("seed %d, round %d", seed, round)
                    .isEqualTo(first);
            if (!holds.isEmpty()) {
                assertThat(first.protection().legalHold())
                        .as("the latest acknowledged legal hold with seed %d in round %d", seed, round)
                        .isEqualTo(Collections.max(
                                        holds,
                                        Comparator.comparing(Hold::changed).thenComparing(Hold::on))
                                .on());
            }
        }
    }

    private void change(BucketId site, VersionId version, Random random) {
        switch (random.nextInt(5)) {
            case 0, 1 ->
                CATALOGUE.updates.putTags(
                        site, KEY, version, null, List.of(new Tag("n", String.valueOf(random.nextInt(5)))), null);
            case 2 -> CATALOGUE.updates.putLock(site, KEY, version, new LegalHoldChange(random.nextBoolean()), null);
            case 3 -> retain(site, version, random);
            // The clock of a third site is ahead.
            default ->
                deliver(
                        new Replica(
                                site,
                                ObjectAttributes.NONE
                                        .with(new Protection(null, random.nextBoolean(), null))
                                        .with(new AttributeChangeTimes(
                                                now, now, now.plusSeconds(3600 + random.nextInt(3))))),
                        version);
        }
    }

    private void retain(BucketId site, VersionId version, Random random) {
        RetentionMode mode = random.nextInt(3) == 0 ? RetentionMode.COMPLIANCE : RetentionMode.GOVERNANCE;
        Retention retention =
                random.nextInt(4) == 0 ? null : new Retention(mode, now.plusSeconds(3600L * (1 + random.nextInt(5))));
        try {
            CATALOGUE.updates.putLock(site, KEY, version, new RetentionChange(retention, true), null);
        } catch (ServiceFailure e) {
            assertThat(e.reason()).as("compliance mode").isEqualTo("OBJECT_LOCKED");
        }
    }

    @Test
    void laterHoldRemainsWhenTheOtherSiteChangesTags() {
        sites.forEach(site -> store(site, version, held(false)));
        BucketId second = sites.getLast();
        CATALOGUE.updates.putLock(second, KEY, version, new LegalHoldChange(true), null);
        CATALOGUE.updates.putTags(sites.getFirst(), KEY, version, null, List.of(new Tag("state", "new")), null);
        deliver(new Replica(second, settings(sites.getFirst(), version)), version);
        ObjectAttributes merged = settings(second, version);
        assertThat(merged.protection().legalHold()).isTrue();
        assertThat(merged.tags()).containsExactly(new Tag("state", "new"));
    }

    @Test
    void complianceIsNeverShortened() {
        Retention compliance = new Retention(RetentionMode.COMPLIANCE, now.plusSeconds(3600));
        BucketId site = sites.getFirst();
        store(site, version, retained(compliance, null));
        for (@Nullable
        Retention later : new Retention[] {
            null,
            new Retention(RetentionMode.GOVERNANCE, now.plusSeconds(7200)),
            new Retention(RetentionMode.COMPLIANCE, now.plusSeconds(1800))
        }) {
            deliver(new Replica(site, retained(later, now.plusSeconds(60))), version);
            assertThat(settings(site, version).protection().retention()).isEqualTo(compliance);
            Replica ofFuture = new Replica(site, retained(later, now.plusSeconds(1_000_000)));
            assertThatThrownBy(() -> deliver(ofFuture, version))
                    .isInstanceOfSatisfying(
                            ServiceFailure.class,
                            refused -> assertThat(refused.reason()).isEqualTo("OBJECT_LOCKED"));
            assertThat(settings(site, version).protection().retention()).isEqualTo(compliance);
        }
    }

    @Test
    void governanceIsShortenedOnlyWithPermission() {
        Retention governance = new Retention(RetentionMode.GOVERNANCE, now.plusSeconds(3600));
        BucketId site = sites.getFirst();
        store(site, version, retained(governance, null));
        Retention longer = new Retention(RetentionMode.GOVERNANCE, now.plusSeconds(7200));
        deliver(new Replica(site, retained(longer, now.plusSeconds(1))), version, false);
        assertThat(settings(site, version).protection().retention()).isEqualTo(longer);
        for (@Nullable Retention later : new Retention[] {governance, null}) {
            Replica replica = new Replica(site, retained(later, now.plusSeconds(60)));
            assertThatThrownBy(() -> deliver(replica, version, false))
                    .isInstanceOfSatisfying(
                            ServiceFailure.class,
                            refused -> assertThat(refused.reason()).isEqualTo("OBJECT_LOCKED"));
            assertThat(settings(site, version).protection().retention()).isEqualTo(longer);
        }
        deliver(new Replica(site, retained(null, now.plusSeconds(60))), version, true);
        assertThat(settings(site, version).protection().retention()).isNull();
    }

    @Test
    void laterGovernanceIsValidAlsoIfItIsShorter() {
        Retention longer = new Retention(RetentionMode.GOVERNANCE, now.plusSeconds(7200));
        Retention shorter = new Retention(RetentionMode.GOVERNANCE, now.plusSeconds(3600));
        sites.forEach(site -> store(site, version, retained(longer, null)));
        BucketId first = sites.getFirst();
        BucketId second = sites.getLast();
        CATALOGUE.updates.putLock(second, KEY, version, new RetentionChange(longer, true), null);
        Replica earlier = new Replica(first, settings(second, version));
        CATALOGUE.updates.putLock(first, KEY, version, new RetentionChange(shorter, true), null);
        deliver(new Replica(second, settings(first, version)), version, true);
        deliver(earlier, version, true);
        assertThat(sites)
                .allSatisfy(
                        site -> assertThat(settings(site, version).protection().retention())
                                .isEqualTo(shorter));
    }

    @Test
    void settingsWithoutTimesAreAcceptedUntilAClientChangesThem() {
        BucketId site = sites.getFirst();
        store(site, version, ObjectAttributes.NONE);
        deliver(new Replica(site, held(true)), version);
        deliver(new Replica(site, held(false)), version);
        assertThat(settings(site, version).protection().legalHold()).isFalse();
        CATALOGUE.updates.putLock(site, KEY, version, new LegalHoldChange(true), null);
        deliver(new Replica(site, held(false)), version);
        assertThat(settings(site, version).protection().legalHold()).isTrue();
        Retention longer = new Retention(RetentionMode.GOVERNANCE, now.plusSeconds(7200));
        deliver(new Replica(site, retained(longer, null)), version);
        deliver(
                new Replica(site, retained(new Retention(RetentionMode.GOVERNANCE, now.plusSeconds(3600)), null)),
                version);
        assertThat(settings(site, version).protection().retention()).isEqualTo(longer);
    }

    private static ObjectAttributes held(boolean on) {
        return ObjectAttributes.NONE.with(new Protection(null, on, null));
    }

    private static ObjectAttributes retained(@Nullable Retention retention, @Nullable Instant changed) {
        return ObjectAttributes.NONE
                .with(new Protection(retention, null, null))
                .with(new AttributeChangeTimes(null, changed, null));
    }

    private void store(BucketId site, VersionId version, ObjectAttributes attributes) {
        ObjectCommit commit = RegionalCatalogue.commit(site, KEY.value(), 10);
        CATALOGUE.commits.commit(new ObjectCommit(
                site,
                KEY,
                commit.version(),
                commit.content(),
                attributes,
                commit.preconditions(),
                null,
                new Original(version, now, false)));
    }

    private static ObjectAttributes settings(BucketId site, VersionId version) {
        return CATALOGUE.get(site, KEY.value(), version).attributes();
    }

    private static void deliver(Replica replica, VersionId version) {
        deliver(replica, version, true);
    }

    private static void deliver(Replica replica, VersionId version, boolean bypassGovernance) {
        CATALOGUE.updates.mergeReplica(
                replica.target(), KEY, version, null, replica.attributes(), bypassGovernance, null);
    }
}
