package dev.anvil.metadata.blob;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSimulation.DisabledRule;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * The state that all actors share: catalogue, drives and time.
 *
 * <p>Time is simulated. The ids of shards contain a time in the past, and the age limits are extended accordingly, so
 * that the catalogue's real clock gives the result of the simulated hour.
 */
final class SimulationState {
    private static final int HOURS = 8;
    private static final Duration COMMIT_AGE = Duration.ofMinutes(90);
    private static final Duration SWEEP_AGE = Duration.ofMinutes(150);
    private static final List<String> KEYS = List.of("a", "b");

    private final RegionalCatalogue catalogue;
    private final Random random;
    private final DisabledRule disabled;
    private final BucketId bucket;
    private final Instant began = Instant.now();
    private final Set<ShardPlacement> stored = new HashSet<>();
    private final Set<DriveId> unreachable = new HashSet<>();
    private final Set<BlobId> committed = new HashSet<>();
    private int hour;

    SimulationState(RegionalCatalogue catalogue, Random random, DisabledRule disabled) {
        this.catalogue = catalogue;
        this.random = random;
        this.disabled = disabled;
        Versioning[] states = Versioning.values();
        this.bucket = catalogue.bucket(states[random.nextInt(states.length)]);
    }

    /** Advances the time, and makes drives unreachable or reachable. */
    void change() {
        if (random.nextInt(8) == 0 && hour < HOURS) {
            hour++;
        }
        if (random.nextInt(20) == 0) {
            DriveId drive = drive();
            if (!unreachable.remove(drive)) {
                unreachable.add(drive);
            }
        }
    }

    RegionalCatalogue catalogue() {
        return catalogue;
    }

    Random random() {
        return random;
    }

    BucketId bucket() {
        return bucket;
    }

    boolean ignoresSilentRule() {
        return disabled == DisabledRule.SILENCE;
    }

    /** Records that a commit of the blob is sent. From now on the blob may be live. */
    void recordCommit(BlobId blob) {
        committed.add(blob);
    }

    int committedBlobs() {
        return committed.size();
    }

    /** Returns one of the blobs for which a commit was sent. */
    Optional<BlobId> anyBlob() {
        return committed.stream()
                .sorted()
                .skip(committed.isEmpty() ? 0 : random.nextInt(committed.size()))
                .findFirst();
    }

    void store(Collection<ShardPlacement> shards) {
        stored.addAll(shards);
    }

    /** Deletes the shard and returns whether its drive was reachable. */
    boolean delete(ShardPlacement shard) {
        if (unreachable.contains(shard.drive())) {
            return false;
        }
        stored.remove(shard);
        return true;
    }

    /** Deletes shards through the streams of their writer, which are still open. */
    void deleteByWriter(Collection<ShardPlacement> shards) {
        stored.removeAll(shards);
    }

    List<ShardPlacement> on(DriveId drive) {
        return stored.stream().filter(shard -> shard.drive().equals(drive)).toList();
    }

    Optional<String> lost() {
        return catalogue.blobs.placements(null, 100_000).stream()
                .filter(live -> committed.contains(live.blob()))
                .flatMap(live -> live.shards().values().stream()
                        .filter(shard -> !stored.contains(shard))
                        .map(shard -> "in hour " + hour + ", blob " + live.blob() + " lacks " + shard))
                .findFirst();
    }

    /** Returns the rules for the simulated hour. */
    ShardAgeSettings rules() {
        Duration since = Duration.between(began, Instant.now()).plus(Duration.ofHours((long) HOURS - hour));
        Duration commitAge = disabled == DisabledRule.COMMIT_AGE ? Duration.ofDays(9) : COMMIT_AGE;
        Duration sweepAge = disabled == DisabledRule.SWEEP_AGE ? Duration.ofMinutes(30) : SWEEP_AGE;
        return new ShardAgeSettings(commitAge.plus(since), sweepAge.plus(since), Duration.ZERO);
    }

    BlobPlacementStore blobs() {
        return new BlobPlacementStore(catalogue.database, rules());
    }

    Instant simulatedTime() {
        return began.minus(Duration.ofHours((long) HOURS - hour));
    }

    String key() {
        return KEYS.get(random.nextInt(KEYS.size()));
    }

    DriveId drive() {
        return RegionalCatalogue.DRIVES.get(random.nextInt(RegionalCatalogue.DRIVES.size()));
    }

    /** Runs a change that may be refused because of concurrent changes. */
    static void allowRefusal(Runnable change, String... reasons) {
        try {
            change.run();
        } catch (ServiceFailure refused) {
            if (!Set.of(reasons).contains(refused.reason())) {
                throw refused;
            }
        }
    }
}
