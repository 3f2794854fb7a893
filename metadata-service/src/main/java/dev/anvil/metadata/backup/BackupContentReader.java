package dev.anvil.metadata.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.backup.Pack;
import dev.anvil.backup.PackReader;
import dev.anvil.catalogue.blob.BackedUpBlobs;
import dev.anvil.catalogue.blob.BackedUpBlobs.BlobRange;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.model.ByteRange;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.log.LogRateLimiter;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds ranges of blobs in the indexes of the places, and reads them. It never writes to a place. An extent that fails
 * its verification is marked, so that the census no longer relies on it, and the next backup replaces it.
 */
@RegionalComponent
public final class BackupContentReader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupContentReader.class);

    private static final int MAX_RANGES = 1_000;
    private static final int ATTEMPTS = 2;
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    private static final Duration MAX_STALL = Duration.ofSeconds(40);

    /** A call also has a thread and a connection, so it counts as at least this many bytes. */
    private static final int MIN_CALL_BYTES = 256 << 10;

    /** The bytes are in memory twice. In one process, the permit of the request that reads them has room for that. */
    private static final int HEAP_PERCENT = 6;

    private static final int MAX_CONCURRENT_BYTES = 8 * BackedUpBlobs.MAX_BYTES;

    private final RegionalDatabase database;
    private final BackupAccessSettings settings;
    private final InstantSource clock;
    private final LogRateLimiter logged;
    private final Map<String, BackupPlace> places = new ConcurrentHashMap<>();
    private final Semaphore memory;

    /**
     * @param missing whether the last look at the place did not find the pack, which may have returned since
     * @param failing whether the status says that the place cannot be read
     */
    private record Copy(
            BlobRange range,
            String address,
            UUID catalogue,
            boolean damaged,
            boolean missing,
            boolean failing,
            PackReader.Wanted location) {}

    BackupContentReader(
            RegionalDatabase database, BackupAccessSettings settings, MemoryBudget budget, InstantSource clock) {
        this.memory = new Semaphore(
                Math.clamp(budget.share(MemoryArea.HEAP, HEAP_PERCENT), BackedUpBlobs.MAX_BYTES, MAX_CONCURRENT_BYTES),
                true);
        this.clock = clock;
        this.logged = new LogRateLimiter(clock);
        this.database = database;
        this.settings = settings;
    }

    /** Returns the bytes of those ranges of which a backup has an intact copy. */
    public Map<BlobRange, byte[]> read(List<BlobRange> ranges) throws InterruptedException {
        long bytes = ranges.stream().mapToLong(one -> one.range().length()).sum();
        if (ranges.size() > MAX_RANGES || bytes > BackedUpBlobs.MAX_BYTES) {
            throw ServiceFailure.invalid(
                    "at most " + MAX_RANGES + " ranges with 4 MiB together are allowed per request");
        }
        List<Copy> copies = findCopies(ranges);
        if (copies.isEmpty()) {
            return Map.of();
        }
        int permits = Math.max(MIN_CALL_BYTES, (int) bytes);
        if (!memory.tryAcquire(permits, MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS)) {
            throw RefusalReason.TOO_FEW_SHARDS.failure("the content is only in a backup, whose place is too busy");
        }
        try {
            return readCopies(copies);
        } finally {
            memory.release(permits);
        }
    }

    private List<Copy> findCopies(List<BlobRange> ranges) {
        return database.list(
                (row, _) -> {
                    BlobRange range = ranges.get(row.getInt("ordinality") - 1);
                    Pack.Extent extent = new Pack.Extent(
                            range.blob().value(), row.getInt("number"), row.getInt("position"), row.getInt("length"));
                    ByteRange within = new ByteRange(
                            range.range().offset() - extent.offsetInBlob(),
                            range.range().length());
                    if (within.end() > extent.length()) {
                        throw ServiceFailure.invalid(range + " reaches beyond the blob");
                    }
                    Pack pack = new Pack(row.getObject("pack_id", UUID.class), row.getBytes("key"));
                    return new Copy(
                            range,
                            row.getString("address"),
                            row.getObject("catalogue_id", UUID.class),
                            row.getBoolean("damaged"),
                            row.getBoolean("missing"),
                            row.getBoolean("failing"),
                            new PackReader.Wanted(pack, row.getString("version"), extent, within));
                },
                """
                select ordinality, found.*, (select catalogue_id from catalogue)
                from unnest(?::uuid[], ?::integer[]) with ordinality as wanted (id, extent), lateral (
                    select number, position, length, damaged, pack_id, key, address,
                        coalesce(version, '') as version, version is null as missing, read_failure is not null as failing
                    from packed_extent join pack using (place_id, pack_id) join backup_place using (place_id)
                    where blob_id = id and number = extent offset 0) as found""",
                ranges.stream().map(one -> one.blob().value()).toArray(UUID[]::new),
                ranges.stream()
                        .map(one -> (int) (one.range().offset() / Pack.EXTENT_BYTES))
                        .toArray(Integer[]::new));
    }

    /** A place that cannot be read fails the call only if no other place has the content. */
    private Map<BlobRange, byte[]> readCopies(List<Copy> copies) {
        Map<BlobRange, byte[]> found = new HashMap<>();
        Map<BlobRange, String> failures = new HashMap<>();
        // Folders sort before buckets, which may charge for downloads.
        for (String address :
                copies.stream().map(Copy::address).sorted().distinct().toList()) {
            Map<PackReader.Wanted, Copy> open = copies.stream()
                    .filter(copy -> copy.address().equals(address) && !found.containsKey(copy.range()))
                    .collect(Collectors.toMap(Copy::location, copy -> copy, (one, _) -> one, HashMap::new));
            boolean wasFailing = open.values().stream().anyMatch(Copy::failing);
            try {
                BackupPlace place = places.computeIfAbsent(
                        address, _ -> BackupPlace.of(address, settings.variables(), clock, MAX_STALL));
                PackReader reader = new PackReader(place, copies.getFirst().catalogue());
                List<PackReader.Wanted> unverified = List.copyOf(open.keySet());
                // The bytes may have been changed on their way.
                for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                    reader.read(unverified, (location, content) -> {
                        Copy copy = Objects.requireNonNull(open.get(location));
                        content.ifPresent(bytes -> {
                            found.put(copy.range(), bytes);
                            noteState(copy, false);
                            open.remove(location);
                        });
                    });
                    unverified = List.copyOf(open.keySet());
                }
                if (wasFailing) {
                    database.update("update backup_place set read_failure = null where address = ?", address);
                }
                for (Copy copy : open.values()) {
                    noteState(copy, true);
                    if (!copy.damaged()) {
                        // A client is told that its object is lost only if a later call fails too.
                        failures.put(copy.range(), "a pack in " + address + " is damaged");
                    }
                }
            } catch (IOException | CommandFailure | InvalidSettingException e) {
                open.values().forEach(copy -> failures.put(copy.range(), FailureMessage.of(e)));
                // The census already counts the objects of a missing pack as unreadable.
                if (!wasFailing && open.values().stream().noneMatch(Copy::missing)) {
                    database.update(
                            "update backup_place set read_failure = left(?, 500) where address = ?",
                            FailureMessage.of(e),
                            address);
                }
            }
        }
        failures.keySet().removeAll(found.keySet());
        if (!failures.isEmpty()) {
            // The address of the place is not meant for clients.
            if (logged.tryAcquire("unreadable")) {
                LOG.warn(
                        "A backup cannot be read: {}",
                        failures.values().iterator().next());
            }
            throw RefusalReason.TOO_FEW_SHARDS.failure(
                    "the content is only in a backup, which cannot be read now: see `anvil status`");
        }
        return found;
    }

    /** Only a read of the whole extent withdraws a mark. */
    private void noteState(Copy copy, boolean damaged) {
        Pack.Extent extent = copy.location().extent();
        if (damaged == copy.damaged() || (!damaged && copy.location().range().length() < extent.length())) {
            return;
        }
        UUID pack = copy.location().pack().id();
        database.update(
                "update packed_extent set damaged = ? where blob_id = ? and number = ? and pack_id = ?",
                damaged,
                extent.blob(),
                extent.number(),
                pack);
        if (damaged) {
            LOG.warn("A pack of a backup is damaged: {} in {}, blob {}", pack, copy.address(), extent.blob());
        }
    }

    @Override
    public void close() {
        places.values().forEach(BackupPlace::close);
    }
}
