package dev.anvil.metadata.blob;

import static dev.anvil.metadata.RegionalCatalogue.DRIVES;
import static dev.anvil.metadata.RegionalCatalogue.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.upkeep.Upkeep;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class BlobPlacementStoreIT {
    private static final Instant AN_HOUR_AGO = Instant.now().minus(Duration.ofHours(1));
    private static final Duration DAY = Duration.ofHours(24);
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    /** The same catalogue with rules under which shards become garbage immediately. */
    private static final BlobPlacementStore SWEEPING = new BlobPlacementStore(
            CATALOGUE.database, new ShardAgeSettings(Duration.ofMillis(1), Duration.ofMillis(2), Duration.ZERO));

    private final BucketId bucket = CATALOGUE.bucket(Versioning.OFF);

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void blobIsLiveThenDeadThenForgotten() {
        BlobLayout layout = put("k");
        assertThat(status(CATALOGUE.blobs, layout)).isEqualTo(new BlobStatus.Live(layout, 0));
        assertThat(forget(layout, shards(layout))).isFalse();

        CATALOGUE.deleteForGood(bucket, "k");
        BlobStatus.Dead dead = dead(CATALOGUE.blobs, layout);
        assertThat(dead.isReclaimable()).isFalse();
        assertThat(dead.reclaimableIn()).isBetween(Duration.ofSeconds(20), Duration.ofSeconds(30));
        assertThat(dead(SWEEPING, layout).isReclaimable()).isTrue();

        assertThat(forget(layout, shards(layout).subList(0, 4))).isFalse();
        assertThat(dead(CATALOGUE.blobs, layout).layout().shards().values())
                .extracting(ShardPlacement::shard)
                .containsExactlyInAnyOrderElementsOf(shards(layout).subList(4, 6));
        assertThat(forget(layout, shards(layout).subList(4, 6))).isTrue();
        assertThat(status(CATALOGUE.blobs, layout)).isEqualTo(new BlobStatus.Unknown());
        assertThat(forget(layout, shards(layout))).isTrue();
    }

    @Test
    void blobInUseIsKeptForAnotherDelay() {
        BlobLayout dead = put("read and deleted");
        BlobLayout live = put("read");
        CATALOGUE.deleteForGood(bucket, "read and deleted");
        CATALOGUE
                .jdbc
                .sql("update blob set dead_at = dead_at - interval '25 seconds' where blob_id = ?")
                .param(dead.blob().value())
                .update();
        assertThat(dead(CATALOGUE.blobs, dead).reclaimableIn()).isLessThan(Duration.ofSeconds(6));

        BlobLayout stranger = RegionalCatalogue.blob(10);
        assertThat(CATALOGUE.blobs.postponeDeletion(List.of(live.blob(), dead.blob(), stranger.blob())))
                .containsExactly(dead.blob());
        assertThat(dead(CATALOGUE.blobs, dead).reclaimableIn()).isGreaterThan(Duration.ofSeconds(20));
        assertThat(status(CATALOGUE.blobs, live)).isInstanceOf(BlobStatus.Live.class);
    }

    @Test
    void blobsAreLookedUpAndForgottenInBatches() {
        BlobLayout whole = put("whole");
        BlobLayout half = put("half");
        BlobLayout live = put("live");
        BlobLayout before = put("before");
        BlobLayout stranger = RegionalCatalogue.blob(10);
        CATALOGUE.deleteForGood(bucket, "whole");
        CATALOGUE.deleteForGood(bucket, "half");
        CATALOGUE.deleteForGood(bucket, "before");
        assertThat(forget(before, shards(before))).isTrue();

        assertThat(SWEEPING.lookUp(List.of(stranger.blob(), live.blob(), whole.blob(), before.blob())))
                .hasSize(3)
                .containsEntry(live.blob(), new BlobStatus.Live(live, 0))
                .containsEntry(whole.blob(), new BlobStatus.Dead(whole, Duration.ZERO))
                .containsEntry(before.blob(), new BlobStatus.Unknown());

        assertThat(CATALOGUE.blobs.forgetShards(Map.of(
                        whole.blob(), shards(whole),
                        half.blob(), shards(half).subList(0, 4),
                        live.blob(), shards(live),
                        before.blob(), List.of(),
                        stranger.blob(), shards(stranger))))
                .containsExactlyInAnyOrder(whole.blob(), before.blob(), stranger.blob());
        assertThat(status(CATALOGUE.blobs, live)).isInstanceOf(BlobStatus.Live.class);
        assertThat(dead(CATALOGUE.blobs, half).layout().shards().values())
                .extracting(ShardPlacement::shard)
                .containsExactlyInAnyOrderElementsOf(shards(half).subList(4, 6));
        assertThat(CATALOGUE.blobs.forgetShards(Map.of(half.blob(), shards(half))))
                .containsExactly(half.blob());
        assertThat(CATALOGUE.blobs.forgetShards(Map.of(half.blob(), List.of()))).containsExactly(half.blob());
        assertThat(CATALOGUE.blobs.lookUp(List.of())).isEmpty();
        CATALOGUE.deleteForGood(bucket, "live");
    }

    @Test
    void replacementsOfOneTransactionHaveTheirOwnOutcomes() {
        BlobId first = put("first").blob();
        BlobId second = put("second").blob();
        ShardPlacement old = new ShardPlacement(DriveId.create(), ShardId.create(AN_HOUR_AGO.minus(DAY)));
        ShardPlacement winner = fresh();

        List<String> outcomes = CATALOGUE.blobs.replaceAll(List.of(
                RegionalCatalogue.repair(second, 1, 0, winner),
                RegionalCatalogue.repair(first, 1, 0, old),
                RegionalCatalogue.repair(second, 1, 0, fresh()),
                RegionalCatalogue.repair(BlobId.create(AN_HOUR_AGO), 1, 0, fresh()),
                RegionalCatalogue.repair(first, 2, 0, fresh())));

        assertThat(outcomes).containsExactly("OK", "SHARD_TOO_OLD", "LOST", "LOST", "OK");
        assertThat(CATALOGUE.get(bucket, "second").parts().getFirst().blob().shard(1))
                .contains(winner);
    }

    @Test
    void shardIsReplacedOnlyIfThePlacementIsUnchanged() {
        BlobLayout layout = put("k");
        ShardPlacement fresh = fresh();
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(layout.blob(), 2, 0, fresh)))
                .isTrue();
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(layout.blob(), 2, 0, fresh)))
                .as("the same replacement repeated")
                .isTrue();
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(layout.blob(), 3, 0, fresh())))
                .as("a placement that was read before the last replacement")
                .isFalse();
        BlobStatus.Live status = (BlobStatus.Live) status(CATALOGUE.blobs, layout);
        assertThat(status.placementVersion()).isEqualTo(1);
        assertThat(status.layout().shards().get(2)).isEqualTo(fresh);
        assertThat(CATALOGUE.get(bucket, "k").parts().getFirst().blob()).isEqualTo(status.layout());

        assertThatThrownBy(() -> CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(
                        layout.blob(),
                        2,
                        1,
                        new ShardPlacement(
                                DriveId.create(), ShardId.create(Instant.now().minus(DAY.multipliedBy(2)))))))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo("SHARD_TOO_OLD"));
        CATALOGUE.deleteForGood(bucket, "k");
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(layout.blob(), 2, 1, fresh())))
                .as("replacement of a shard of a dead blob")
                .isFalse();
    }

    @Test
    void repeatedReportsOfDamageCreateOneRepairTask() {
        BlobLayout layout = put("k");
        BlobId blob = layout.blob();
        for (int reader = 0; reader < 5; reader++) {
            reportDamage(slot(layout, 0));
        }
        assertThat(CATALOGUE.repairs()).containsOnlyOnce(blob);
        ShardPlacement repaired = fresh();
        CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(blob, 0, 0, repaired));
        reportDamage(repaired);
        assertThat(CATALOGUE.blobs.placements(null, 100_000))
                .flatMap(BlobPlacement::reported)
                .contains(repaired.shard());
        assertThat(CATALOGUE.repairs()).filteredOn(blob::equals).hasSize(2);
        reportDamage(fresh());
    }

    private static void reportDamage(ShardPlacement damaged) {
        CATALOGUE.blobs.noteBrokenShards(damaged.drive(), List.of(damaged.shard()));
    }

    @Test
    void onlyUnreferencedShardsAreGarbage() {
        BlobLayout layout = put("k");
        ShardPlacement own = slot(layout, 0);
        ShardPlacement replaced = slot(layout, 1);
        ShardPlacement stray = fresh();
        CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(layout.blob(), 1, 0, stray));
        ShardId neighbour = ShardId.of(layout.blob(), 77);
        ShardId unknown = ShardId.create(AN_HOUR_AGO);

        assertThat(garbage(own.drive(), own.shard(), neighbour, unknown)).containsExactlyInAnyOrder(neighbour, unknown);
        assertThat(garbage(stray.drive(), stray.shard())).isEmpty();
        assertThat(garbage(replaced.drive(), replaced.shard())).containsExactly(replaced.shard());
        assertThat(garbage(DriveId.create(), own.shard(), stray.shard())).hasSize(2);
        assertThat(CATALOGUE.blobs.unreferenced(own.drive(), List.of(own.shard(), neighbour, unknown)))
                .as("unreferenced shards of any age")
                .containsExactlyInAnyOrder(neighbour, unknown);
        assertThat(CATALOGUE.blobs.garbage(own.drive(), List.of(neighbour, unknown)))
                .as("shards younger than the sweep age")
                .isEmpty();

        CATALOGUE.deleteForGood(bucket, "k");
        assertThat(garbage(own.drive(), own.shard()))
                .as("a dead blob is reclaimed, not swept")
                .isEmpty();
        forget(layout, List.of(own.shard(), stray.shard()));
        assertThat(garbage(own.drive(), own.shard())).hasSize(1);
        assertThat(garbage(stray.drive(), stray.shard())).hasSize(1);
    }

    @Test
    void shardsWithIndependentIdsAreKnown() {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < 5; slot++) {
            shards.put(slot, new ShardPlacement(DRIVES.get(slot), ShardId.create(AN_HOUR_AGO)));
        }
        BlobLayout named = RegionalCatalogue.blob(10);
        BlobLayout layout = new BlobLayout(named.blob(), 10, named.scheme(), 1024, shards);
        ObjectCommit commit = commit(bucket, "strays", 10);
        CATALOGUE.commits.commit(new ObjectCommit(
                bucket,
                commit.key(),
                commit.version(),
                new UncommittedContent(10, commit.content().etag(), List.of(), layout),
                commit.attributes(),
                commit.preconditions(),
                null,
                null));
        assertThat(CATALOGUE.repairs()).contains(layout.blob());
        for (ShardPlacement slot : layout.shards().values()) {
            assertThat(garbage(slot.drive(), slot.shard())).isEmpty();
        }
    }

    @Test
    void forgottenBlobsAreRememberedForTheCommitAge() {
        BlobLayout layout = put("k");
        CATALOGUE.deleteForGood(bucket, "k");
        forget(layout, shards(layout));
        new Upkeep(CATALOGUE.database, CATALOGUE.usage, Optional.empty(), DAY).run();
        assertThat(rows(layout.blob())).isEqualTo(1);
        new Upkeep(CATALOGUE.database, CATALOGUE.usage, Optional.empty(), Duration.ZERO).run();
        assertThat(rows(layout.blob())).isZero();
    }

    @Test
    void lostReclaimTaskIsCreatedAgain() {
        BlobId blob = put("k").blob();
        CATALOGUE.deleteForGood(bucket, "k");
        CATALOGUE.jdbc.sql("delete from outbox").update();
        Upkeep upkeep = new Upkeep(CATALOGUE.database, CATALOGUE.usage, Optional.empty(), DAY);
        upkeep.run();
        assertThat(CATALOGUE.reclaims()).as("the task may still be running").doesNotContain(blob);

        CATALOGUE
                .jdbc
                .sql("update blob set dead_at = dead_at - interval '8 days' where blob_id = ?")
                .param(blob.value())
                .update();
        upkeep.run();
        upkeep.run();
        assertThat(CATALOGUE.reclaims()).containsOnlyOnce(blob);
    }

    @Test
    void epochNeverDecreases() {
        long before = epoch();
        new Upkeep(CATALOGUE.database, CATALOGUE.usage, Optional.empty(), DAY).run();
        assertThat(epoch()).isGreaterThan(before);
    }

    @Test
    void restoredCatalogueHaltsDeletionsUntilAnOperatorResumes() {
        BlobLayout dead = put("k");
        CATALOGUE.deleteForGood(bucket, "k");
        DeletionHalt deletionHalt = new DeletionHalt(CATALOGUE.database);
        assertThat(deletionHalt.noteSeenEpoch(epoch()).getHalted())
                .as("a current epoch does not halt deletions")
                .isFalse();
        assertThat(dead(SWEEPING, dead).isReclaimable()).isTrue();

        long seen = epoch() + 10;
        assertThat(deletionHalt.noteSeenEpoch(seen).getHalted()).isTrue();
        for (int i = 0; i < 20; i++) {
            new Upkeep(CATALOGUE.database, CATALOGUE.usage, Optional.empty(), DAY).run();
        }
        assertThat(epoch()).as("the epoch exceeds the seen one after some time").isGreaterThan(seen);
        assertThat(deletionHalt.noteSeenEpoch(seen + 1).getHalted()).isTrue();
        assertThat(dead(SWEEPING, dead).isReclaimable()).isFalse();
        assertThat(dead(SWEEPING, dead).reclaimableIn()).isPositive();
        ShardPlacement slot = slot(dead, 0);
        assertThatThrownBy(() -> garbage(slot.drive(), slot.shard()))
                .isInstanceOf(ServiceFailure.class)
                .hasMessageContaining("anvil admin sweep resume");
        ShardId unknown = ShardId.create(Instant.now());
        assertThat(CATALOGUE.blobs.unreferenced(slot.drive(), List.of(slot.shard(), unknown)))
                .as("unreferenced shards can still be listed")
                .containsExactly(unknown);

        long before = epoch();
        assertThat(deletionHalt.resume().getHalted()).isFalse();
        assertThat(epoch()).isGreaterThan(Math.max(before, seen + 1));
        assertThat(deletionHalt.noteSeenEpoch(seen + 1).getHalted()).isFalse();
        assertThat(dead(SWEEPING, dead).isReclaimable()).isTrue();
        assertThat(garbage(slot.drive(), slot.shard())).isEmpty();
    }

    private BlobLayout put(String key) {
        BlobLayout blob = RegionalCatalogue.blob(10, AN_HOUR_AGO);
        ObjectCommit commit = commit(bucket, key, 10);
        CATALOGUE.commits.commit(new ObjectCommit(
                bucket,
                commit.key(),
                commit.version(),
                new UncommittedContent(10, commit.content().etag(), List.of(), blob),
                commit.attributes(),
                commit.preconditions(),
                null,
                null));
        return blob;
    }

    private static ShardPlacement fresh() {
        return new ShardPlacement(DriveId.create(), ShardId.create(AN_HOUR_AGO));
    }

    private static ShardPlacement slot(BlobLayout layout, int slot) {
        return layout.shard(slot).orElseThrow();
    }

    private static List<ShardId> shards(BlobLayout layout) {
        return IntStream.range(0, layout.scheme().shards())
                .mapToObj(slot -> slot(layout, slot).shard())
                .toList();
    }

    private static BlobStatus status(BlobPlacementStore blobs, BlobLayout layout) {
        return blobs.lookUp(List.of(layout.blob())).getOrDefault(layout.blob(), new BlobStatus.Unknown());
    }

    /** Returns whether the blob was removed from the catalogue. */
    private static boolean forget(BlobLayout layout, List<ShardId> shards) {
        return !CATALOGUE.blobs.forgetShards(Map.of(layout.blob(), shards)).isEmpty();
    }

    private static BlobStatus.Dead dead(BlobPlacementStore blobs, BlobLayout layout) {
        return (BlobStatus.Dead) status(blobs, layout);
    }

    private static List<ShardId> garbage(DriveId drive, ShardId... shards) {
        return SWEEPING.garbage(drive, List.of(shards));
    }

    private static long rows(BlobId blob) {
        return CATALOGUE
                .jdbc
                .sql("select count(*) from blob where blob_id = ?")
                .param(blob.value())
                .query(Long.class)
                .single();
    }

    private static long epoch() {
        return CATALOGUE
                .jdbc
                .sql("select epoch from catalogue")
                .query(Long.class)
                .single();
    }
}
