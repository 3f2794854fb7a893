package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.RebalancingPassStore;
import dev.anvil.metadata.upkeep.Upkeep;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rule KEPT: the shards that a backup refers to stay, or its row says that they are gone. */
class KeptBlobsIT {
    private static final HistoryFixture HISTORY = new HistoryFixture();
    private static final RegionalCatalogue CATALOGUE = HISTORY.catalogue;

    /** Blobs get increasing ids, which those of one millisecond would not have. */
    private Instant lastBirth = Instant.now().minusSeconds(60);

    private final BucketId bucket = CATALOGUE.bucket(Versioning.OFF);

    /** A live blob of an earlier test could have the highest id. */
    @AfterEach
    void deleteAllObjectsAndBackups() {
        CATALOGUE
                .database
                .list(
                        (row, _) -> row.getString(1),
                        "select key from object_version where bucket_id = ?",
                        bucket.value())
                .forEach(key -> CATALOGUE.deleteForGood(bucket, key));
        deleteBackups("true");
        assertThat(HISTORY.count("select count(*) from kept_blob")).isZero();
    }

    /** Also checks that every dead blob has got exactly one task. */
    @AfterAll
    static void close() {
        HISTORY.close();
    }

    @Test
    void blobIsKeptUntilTheLastBackupThatRefersToItIsDeleted() {
        BlobId inBoth = put(bucket, "both");
        long first = backUp();
        BlobId inSecond = put(bucket, "second");
        long second = backUp();
        BlobId inNone = put(bucket, "none");
        List.of("both", "second", "none").forEach(key -> CATALOGUE.deleteForGood(bucket, key));
        long third = backUp();

        assertThat(CATALOGUE.reclaims()).contains(inNone).doesNotContain(inBoth, inSecond);
        BlobStatus.Dead kept = (BlobStatus.Dead) statusOf(inBoth);
        assertThat(kept.reclaimableIn())
                .as("for a task that exists nevertheless")
                .isEqualTo(Duration.ofDays(1));
        assertThat(CATALOGUE.blobs.unreferenced(RegionalCatalogue.DRIVES.getFirst(), List.of(ShardId.of(inBoth, 0))))
                .as("garbage for the sweep")
                .isEmpty();

        deleteBackups("number = " + second);
        assertThat(CATALOGUE.reclaims()).contains(inSecond).doesNotContain(inBoth);
        deleteBackups("number = " + first);
        assertThat(CATALOGUE.reclaims()).contains(inBoth);
        assertThat(valueOf("losses", third)).isEqualTo("{}");
    }

    @Test
    void purgeAlsoReachesVersionsThatOnlyBackupsHave() {
        BucketId otherBucket = CATALOGUE.bucket(Versioning.OFF);
        BlobId other = put(otherBucket, "secret");
        long before = backUp();
        BlobId _ = put(bucket, "secret");
        HISTORY.putMultipart(bucket, "secret", 10);
        BlobId _ = put(bucket, "secret");
        long after = backUp();
        CATALOGUE.deleteForGood(otherBucket, "secret");
        assertThat(kept()).hasSize(3);

        long _ = HISTORY.histories.purge(bucket, new ObjectKey("secret"), null);

        assertThat(kept()).containsExactly(other);
        assertThat(valueOf("losses", before)).isEqualTo("{}");
        assertThat(valueOf("losses", after)).isEqualTo("{PURGE}");
        assertThat(valueOf("(purged_blobs, purged_bytes)", before)).isEqualTo("(0,0)");
        assertThat(valueOf("purged_blobs", after)).isEqualTo("3");
        assertThat(valueOf("purged_bytes", after)).isEqualTo("130");
    }

    @Test
    void fullDrivesCostOldBackupsFirstAndTheHistoryLast() {
        BucketId withHistory = HISTORY.bucket(Versioning.OFF);
        BlobId inHistory = put(withHistory, "k");
        BlobId old = put(bucket, "old");
        BlobId recent = put(bucket, "recent");
        long first = backUp();
        CATALOGUE.deleteForGood(bucket, "old");
        long second = backUp();
        CATALOGUE.deleteForGood(bucket, "recent");
        CATALOGUE.delete(withHistory, "k");
        HistoryEviction eviction =
                new HistoryEviction(CATALOGUE.database, CATALOGUE.expiry, Optional.empty(), Optional.empty());

        assertThat(eviction.dropOldest(1)).isEqualTo(60);
        assertThat(CATALOGUE.reclaims()).contains(old).doesNotContain(recent, inHistory);
        assertThat(valueOf("losses", first)).isEqualTo("{SPACE}");
        assertThat(valueOf("losses", second)).isEqualTo("{}");

        assertThat(eviction.dropOldest(1)).isEqualTo(60);
        assertThat(CATALOGUE.reclaims()).contains(recent).doesNotContain(inHistory);
        assertThat(eviction.dropOldest(1)).isEqualTo(60);
        assertThat(CATALOGUE.reclaims()).contains(inHistory);
    }

    @Test
    void movedShardsAreKeptUnlessTheirDriveIsFullOrTheirBlobIsPurged() {
        BlobId blob = put(bucket, "k");
        long backup = backUp();

        move(blob, 0, false);
        assertThat(kept()).hasSize(1);
        assertThat(new RebalancingPassStore(CATALOGUE.database)
                        .current()
                        .getStatus()
                        .getKeepsOldShards())
                .isTrue();
        assertThat(valueOf("losses", backup)).isEqualTo("{}");

        move(blob, 1, true);
        assertThat(kept()).hasSize(1);
        assertThat(valueOf("losses", backup)).isEqualTo("{SPACE}");

        BlobId retired = kept().getFirst();
        // A worker has reclaimed the shard of the full drive meanwhile.
        reclaim(CATALOGUE.reclaims().getLast());
        long _ = HISTORY.histories.purge(bucket, new ObjectKey("k"), null);
        reclaim(blob);
        assertThat(kept()).isEmpty();
        assertThat(CATALOGUE.reclaims()).contains(retired);
    }

    @Test
    void movedShardsOnARemovedDriveAreNotKept() {
        BlobId blob = put(bucket, "k");
        long backup = backUp();
        move(blob, 1, false);
        List<BlobId> onAbsentDrive = kept();
        move(blob, 0, false);
        DriveId removed = RegionalCatalogue.DRIVES.getFirst();
        NodeView node = new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("a", 1),
                "",
                NodeState.UP,
                Instant.EPOCH,
                List.of(),
                false);

        new Upkeep(CATALOGUE.database, CATALOGUE.usage, Optional.empty(), Duration.ofDays(2))
                .noteDrivesOfBackups(ClusterView.of(1, false, List.of(node), Set.of(removed), Map.of()));

        assertThat(kept()).isEqualTo(onAbsentDrive);
        assertThat(valueOf("losses", backup)).isEqualTo("{}");
        assertThat(valueOf("repaired_drives", backup)).isEqualTo("{%s}", removed.value());
    }

    @Test
    void aDrainThatKeepsMovingShardsDoesNotWithholdTheHistoryFromWrites() {
        BucketId withHistory = HISTORY.bucket(Versioning.OFF);
        BlobId inHistory = put(withHistory, "k");
        BlobId moved = put(bucket, "k");
        long _ = backUp();
        CATALOGUE.delete(withHistory, "k");
        HistoryEviction eviction =
                new HistoryEviction(CATALOGUE.database, CATALOGUE.expiry, Optional.empty(), Optional.empty());

        for (int slot = 0; slot < 3; slot++) {
            move(moved, slot, false);
            long _ = eviction.dropOldest(60);
        }

        assertThat(CATALOGUE.reclaims()).contains(inHistory);
    }

    @Test
    void repairedDrivesAreRecordedForTheBlobsOfABackup() {
        BlobId earlier = put(bucket, "earlier");
        long backup = backUp();
        BlobId later = put(bucket, "later");

        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(earlier, 0, 0, newShard())))
                .isTrue();
        assertThat(CATALOGUE.blobs.replaceShards(RegionalCatalogue.repair(later, 1, 0, newShard())))
                .isTrue();

        assertThat(valueOf("repaired_drives", backup))
                .isEqualTo("{" + RegionalCatalogue.DRIVES.getFirst().value() + "}");
    }

    @Test
    void damageCountsForTheBackupsOfABlobEvenIfNothingRepairsIt() {
        BlobId deleted = put(bucket, "deleted");
        BlobId live = put(bucket, "live");
        long first = backUp();
        CATALOGUE.deleteForGood(bucket, "deleted");
        long second = backUp();
        BlobId later = put(bucket, "later");

        List<DriveId> drives = RegionalCatalogue.DRIVES;
        CATALOGUE.blobs.noteBrokenShards(drives.get(0), List.of(ShardId.of(deleted, 0)));
        CATALOGUE.blobs.noteBrokenShards(drives.get(1), List.of(ShardId.of(live, 1)));
        CATALOGUE.blobs.noteBrokenShards(drives.get(2), List.of(ShardId.of(later, 2)));

        assertThat(valueOf("repaired_drives", first))
                .isEqualTo("{%s,%s}", drives.get(0).value(), drives.get(1).value());
        assertThat(valueOf("repaired_drives", second))
                .isEqualTo("{%s}", drives.get(1).value());
    }

    private BlobId put(BucketId bucket, String key) {
        lastBirth = lastBirth.plusMillis(1);
        BlobLayout blob = RegionalCatalogue.blob(60, lastBirth);
        CATALOGUE.commits.commit(RegionalCatalogue.commit(
                bucket, key, RegionalCatalogue.versionId(), 60, blob, WritePreconditions.NONE));
        return blob.blob();
    }

    private static void move(BlobId blob, int slot, boolean needsSpace) {
        BlobStatus.Live live = (BlobStatus.Live) statusOf(blob);
        BlobLayout moved =
                new BlobLayout(blob, 60, live.layout().scheme(), live.layout().unitBytes(), Map.of(slot, newShard()));
        assertThat(CATALOGUE.blobs.replaceShards(
                        new ShardReplacement(moved, live.placementVersion(), Set.of(), needsSpace)))
                .isTrue();
    }

    private static void reclaim(BlobId blob) {
        List<ShardId> shards = ((BlobStatus.Dead) statusOf(blob))
                .layout().shards().values().stream().map(ShardPlacement::shard).toList();
        assertThat(CATALOGUE.blobs.forgetShards(Map.of(blob, shards))).containsExactly(blob);
    }

    private static ShardPlacement newShard() {
        return new ShardPlacement(DriveId.create(), ShardId.of(BlobId.create(Instant.now()), 0));
    }

    private static BlobStatus statusOf(BlobId blob) {
        return Objects.requireNonNull(CATALOGUE.blobs.lookUp(List.of(blob)).get(blob));
    }

    private static long backUp() {
        return HISTORY.count("""
                insert into backup (name, place, newest_blob)
                select gen_random_uuid(), '/backups', coalesce(
                    (select blob_id from blob where state = 1 order by blob_id desc limit 1), null_version())
                returning number""");
    }

    private static void deleteBackups(String condition) {
        CATALOGUE.jdbc.sql("delete from backup where " + condition).update();
        new Upkeep(CATALOGUE.database, CATALOGUE.usage, Optional.empty(), Duration.ofDays(2)).run();
    }

    private static List<BlobId> kept() {
        return CATALOGUE.database.list((row, _) -> BlobId.parse(row.getString(1)), "select blob_id from kept_blob");
    }

    private static String valueOf(String column, long backup) {
        return CATALOGUE.database.value(
                String.class, "select " + column + "::text from backup where number = ?", backup);
    }
}
