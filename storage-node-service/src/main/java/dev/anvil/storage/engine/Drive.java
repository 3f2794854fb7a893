package dev.anvil.storage.engine;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardSummary;
import dev.anvil.model.Urgency;
import dev.anvil.storage.engine.StorageFailure.CatalogueRolledBack;
import dev.anvil.storage.engine.StorageFailure.DriveBusy;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.StorageFailure.DriveForeign;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import dev.anvil.storage.engine.StorageFailure.UnitCorrupt;
import dev.anvil.storage.engine.disk.DiskBudget;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.storage.engine.segment.ReadBufferAllocator;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A drive and its shards; the entry point of this package, whose comment has the design of the log. Thread-safe.
 * Buffers passed to a method may be reused when it returns. This class connects the parts and owns their threads.
 *
 * <h2>The way of a shard</h2>
 *
 * <ol>
 *   <li>{@link #append} adds its units to the active segment ({@link OpenShards}, {@link RecordAppender}). On a
 *       rotating disk, {@link RunWriter} first gathers them into long runs. Nothing is durable or readable yet.
 *   <li>{@link #seal} appends the seal, and returns a future. {@link GroupCommit} syncs the segment for all waiting
 *       writers, applies their records to the {@link ShardIndex}, and only then completes their futures.
 *   <li>{@link #read} finds a unit in the index, and verifies its checksum. A corrupt shard enters the
 *       {@link Quarantine}, where the workers find it for a repair.
 *   <li>A deletion is a record too, and takes the same way as a seal. {@link Compaction} later frees the space of the
 *       dead records, and {@link Wiper} overwrites them.
 * </ol>
 *
 * <h2>Threads and locks</h2>
 *
 * <p>One lock orders everything that is appended to the log. Reads of units do not take it, and checksums are
 * computed before it. The superblock has a lock of its own. The drive has five threads, so that slow work of one kind
 * delays no other: for syncs, for checkpoints of the index, for maintenance (compaction and wiping), for the
 * preparation of segment files, and for the scrub. Simulations open a drive without them, and call these steps.
 *
 * <h2>Failures</h2>
 *
 * <p>A disk can hang as well as fail. Calls therefore do their I/O through the {@link DriveIoExecutor}, which keeps
 * them from blocking other drives, and {@link #status} uses neither the disk nor a lock. While a sync or the
 * maintenance hangs, new writes are refused as busy.
 *
 * <p>A full disk and a bad sector affect only the request that meets them. After any other failed write, the content
 * of the files is unknown, so {@link DriveHealth} marks the drive as failed, and it writes nothing more. It does not
 * recover in place: the node closes it and opens it again, which replays the log as after a power failure.
 */
public final class Drive implements AutoCloseable {
    /** The minimum delay before a scrub, so that it does not compete with the reads after a start. */
    private static final Duration MIN_SCRUB_DELAY = Duration.ofSeconds(10);

    /**
     * Freeing space becomes urgent when less than 1/25 of the size of the segments is free. That is about twice the
     * largest headroom, below which writes delete history (ADR 67).
     */
    private static final int LOW_SPACE_DIVISOR = 25;

    private static final String PROBE_FILE = "latency-probe";
    private static final int PROBE_BYTES = 4096;

    private final DriveDirectory directory;
    private final SuperblockStore superblocks;
    private final DriveSettings settings;
    private final ReentrantLock lock;
    private final ShardIndex index;
    private final IndexStore store;
    private final SegmentTable segments = new SegmentTable();
    private final SegmentContents contents;
    private final DriveHealth health;
    private final SpareSegments spares;
    private final SegmentLog log;
    private final GroupCommit commits;
    private final OpenShards openShards;
    private final RunWriter runs;
    private final ShardDeleter deletion;
    private final RecordReader records;
    private final ShardReader reader;
    private final Compaction compaction;
    private final Wiper wiper;
    private final HeldSegments held;
    private final List<String> damageAtStart;
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Quarantine quarantine = new Quarantine();
    private final InstantSource clock;
    private final Scrub scrub;
    private final DriveIoExecutor executor;
    private final StallDetector syncStall;
    private final StallDetector maintenanceStall;
    private final Pacer pacer;
    private final StallDetector checkpointStall;
    private final StallDetector preparationStall;

    /** Guards the files of the superblock, and changes of the two fields that follow. */
    private final ReentrantLock superblockLock = new ReentrantLock();

    private volatile Superblock superblock;
    /** The superblock on the disk. It is older than {@link #superblock} while the disk is too full for a write. */
    private Superblock storedSuperblock;

    private volatile Optional<CatalogueStamp> reportedStamp = Optional.empty();

    /**
     * The epoch of the catalogue at the last write to this drive. The maintenance stores the reported epochs in the
     * superblock until that has a higher one ({@link #noteEpoch}).
     */
    private volatile long epochOfChange = -1;

    private final CountDownLatch closing = new CountDownLatch(1);
    private @Nullable Thread syncer;
    private @Nullable Thread maintainer;
    private @Nullable Thread preparer;
    private @Nullable Thread scrubber;
    private @Nullable Thread checkpointer;
    private Optional<String> rebuildReason = Optional.empty();
    private volatile long usableBytes;
    private volatile long totalBytes;

    private Drive(
            DriveDirectory directory,
            Superblock superblock,
            DriveSettings settings,
            Duration scrubEvery,
            Consumer<LoadProgress> progress,
            InstantSource clock,
            RandomGenerator random)
            throws IOException {
        this.directory = directory;
        this.superblocks = new SuperblockStore(directory);
        this.superblock = superblock;
        this.storedSuperblock = superblock;
        this.settings = settings;
        this.clock = clock;
        // An unfair lock would let a series of runs starve the syncs.
        lock = new ReentrantLock(directory.isRotating());
        health = new DriveHealth(superblock.drive() + " (" + directory + ")");
        executor = new DriveIoExecutor(superblock.drive().toString(), StallDetector.LIMIT);
        syncStall = new StallDetector(clock, StallDetector.LIMIT);
        maintenanceStall = new StallDetector(clock, StallDetector.LIMIT);
        pacer = new Pacer(budget(), this::urgencyOfFreeing, maintenanceStall, this::isOpen);
        checkpointStall = new StallDetector(clock, StallDetector.BACKGROUND_LIMIT);
        preparationStall = new StallDetector(clock, StallDetector.BACKGROUND_LIMIT);
        spares = new SpareSegments(directory, settings.segmentBytes(), settings.reserveBytes());
        ReadErrorClassifier readErrors = new ReadErrorClassifier(directory, health, clock);
        DriveListing listing = DriveListing.of(directory);
        spares.adopt(listing.others(), readErrors);
        SegmentFiles files = new SegmentFiles(directory);
        StoredNumber newest = StoredNumber.newest(directory, listing.others());
        log = new SegmentLog(directory, superblock.drive(), settings, random, spares, segments, files, newest);
        StoredNumber wiped = StoredNumber.wiped(directory, listing.others());
        store = directory.openIndex(superblock.drive());
        index = new ShardIndex(store, segments, health);
        held = new HeldSegments(directory, index, readErrors, clock);
        ShardIndexRecovery recovery = new ShardIndexRecovery(
                directory, superblock.drive(), segments, index, held, readErrors, wiped, progress);
        try {
            damageAtStart = recovery.run(listing.segments());
            measureSpace();
        } catch (IOException | RuntimeException | Error e) {
            // The index is closed here, because the node opens a failed drive again and again, and each attempt would
            // leave its files open.
            store.close();
            throw e;
        }
        // The last segments may have been dropped, and their numbers must not be used again: deletions in a new segment
        // with such a number would count as wiped already.
        log.reserveNumber(Math.max(index.totals().lastSegment, wiped.value() - 1));
        // A sync costs a rotating disk as much time as several megabytes.
        long syncEveryBytes = directory.isRotating() ? 8 * settings.syncEveryBytes() : settings.syncEveryBytes();
        commits = new GroupCommit(log, index, health, lock, syncEveryBytes);
        RecordAppender appender = new RecordAppender(log, index, commits, health, directory, settings.reserveBytes());
        openShards = new OpenShards(log, appender, commits, index, settings, clock);
        deletion = new ShardDeleter(appender, commits, index, openShards, quarantine);
        records = new RecordReader(files, index, health, readErrors, quarantine);
        runs = new RunWriter(
                directory.runBuffers(),
                executor.newRunThread(settings.maxOpenShards()),
                lock,
                this::abortInLog,
                health,
                settings,
                clock);
        ReadAhead readAhead = new ReadAhead(directory, segments, clock);
        reader = new ShardReader(segments, index, records, readAhead, directory, quarantine);
        contents = new SegmentContents(log, index, records, lock);
        scrub = newScrub(scrubEvery, Scrub.DAILY_BYTES, this::isOpen);
        wiper = new Wiper(
                directory, log, segments, index, commits, health, spares, wiped, held, readErrors, lock, clock, pacer);
        compaction = new Compaction(
                segments,
                contents,
                new DeadSegments(segments, log, index, records, wiper, health, pacer),
                log,
                appender,
                commits,
                index,
                openShards,
                deletion,
                health,
                lock,
                records,
                readAhead,
                runs,
                new CompactionThreshold(directory, settings),
                directory.space(),
                pacer);
    }

    /** An index that turns out to be unusable has discarded itself, so the second attempt rebuilds it. */
    private static Drive load(
            DriveDirectory directory,
            Superblock superblock,
            DriveSettings settings,
            Duration scrubEvery,
            Consumer<LoadProgress> progress,
            InstantSource clock,
            RandomGenerator random)
            throws IOException {
        try {
            return new Drive(directory, superblock, settings, scrubEvery, progress, clock, random);
        } catch (IndexException | DriveFailed e) {
            if (!((e instanceof DriveFailed ? e.getCause() : e) instanceof IndexException reason)) {
                throw e;
            }
            Drive drive = new Drive(directory, superblock, settings, scrubEvery, progress, clock, random);
            drive.rebuildReason = Optional.ofNullable(reason.getMessage());
            return drive;
        }
    }

    /** Opens a drive without reporting the progress. */
    static Drive open(
            DriveDirectory directory,
            Superblock superblock,
            DriveSettings settings,
            Duration scrubEvery,
            InstantSource clock,
            RandomGenerator random)
            throws IOException {
        return open(directory, superblock, settings, scrubEvery, _ -> {}, clock, random);
    }

    /**
     * Opens the drive and starts its threads for syncs, checkpoints, maintenance, file preparation and scrubbing.
     *
     * @param scrubEvery the pause between two scrubs; zero disables them
     * @param progress is called on this thread, and may throw an exception to cancel the opening
     */
    public static Drive open(
            DriveDirectory directory,
            Superblock superblock,
            DriveSettings settings,
            Duration scrubEvery,
            Consumer<LoadProgress> progress,
            InstantSource clock,
            RandomGenerator random)
            throws IOException {
        Drive drive = load(directory, superblock, settings, scrubEvery, progress, clock, random);
        drive.syncer = drive.start("sync", drive::syncLoop);
        drive.checkpointer = drive.start("checkpoint", drive::checkpointLoop);
        drive.maintainer = drive.start("maintenance", drive::maintenanceLoop);
        drive.preparer = drive.start("prepare", drive::prepareLoop);
        if (!scrubEvery.isZero()) {
            drive.scrubber = drive.start("scrub", drive::scrubLoop);
        }
        return drive;
    }

    /**
     * Starts a thread on which the drive depends. If its loop throws, the drive has failed, so that it is reported and
     * opened again.
     */
    private Thread start(String name, Runnable loop) {
        return Thread.ofPlatform()
                .daemon()
                .name(name + "-" + superblock.drive())
                .start(() -> {
                    try {
                        loop.run();
                    } catch (RuntimeException | Error e) {
                        var _ = health.fail(name, e);
                    }
                });
    }

    /**
     * For simulations, which call {@link #commit()}, {@link #maintain()}, {@link #wipe()}, {@link #prepare()} and
     * {@link #scrub()} themselves.
     */
    static Drive openWithoutThreads(
            DriveDirectory directory,
            Superblock superblock,
            DriveSettings settings,
            InstantSource clock,
            RandomGenerator random)
            throws IOException {
        return load(directory, superblock, settings, Duration.ZERO, _ -> {}, clock, random);
    }

    /** Returns why the existing index was rejected when the drive was opened, if it was. */
    public Optional<String> rebuildReason() {
        return rebuildReason;
    }

    /** Describes the damaged segments that were found when the drive was opened. */
    public List<String> damageAtStart() {
        return damageAtStart;
    }

    /**
     * Returns the budget of the disk, to which callers charge their reads, writes and deletions. The drive charges only
     * its own background work.
     */
    public DiskBudget budget() {
        return directory.space().budget();
    }

    /** Freeing space becomes urgent before busy clients can fill the drive with garbage. */
    public Urgency urgencyOfFreeing() {
        return usableBytes < index.totals().segmentBytes / LOW_SPACE_DIVISOR ? Urgency.REPAIR : Urgency.BACKGROUND;
    }

    /** Overwrites one block and flushes it. The work is always the same, so its duration tells how fast the disk is. */
    public void probe() throws IOException {
        try (DriveFile file = openProbeFile()) {
            file.write(0, ByteBuffer.allocate(PROBE_BYTES));
            file.sync();
        }
    }

    private DriveFile openProbeFile() throws IOException {
        try {
            return directory.open(PROBE_FILE);
        } catch (NoSuchFileException e) {
            // An empty disk that has taken the place of this one must stay empty.
            if (superblocks.read().isEmpty()) {
                throw e;
            }
            return directory.create(PROBE_FILE);
        }
    }

    public boolean isRotating() {
        return directory.isRotating();
    }

    public Superblock superblock() {
        return superblock;
    }

    /**
     * Appends the next unit of a shard. The first unit opens the shard. Nothing is durable until the shard is sealed.
     *
     * @throws StorageFailure if this unit or an earlier one was not appended; the shard is no longer open then
     */
    public void append(ShardId shard, UnitData unit) {
        RecordHeader header = checkedHeader(RecordType.UNIT, shard, unit);
        if (directory.isRotating()
                && unit.stripe() == 0
                && header.length() == directory.runBuffers().unitBytes()) {
            runs.begin(shard);
        }
        if (!gather(shard, header, unit)) {
            appendNow(shard, header, unit.buffer());
        }
    }

    private boolean gather(ShardId shard, RecordHeader header, UnitData unit) {
        try {
            requireNoStall();
            return runs.gather(shard, header.length(), unit.buffer(), copy -> appendNow(shard, header, copy));
        } catch (StorageFailure e) {
            abort(shard);
            throw e;
        }
    }

    private void appendNow(ShardId shard, RecordHeader header, ByteBuffer payload) {
        writeShard(shard, () -> {
            openShards.append(shard, header, payload);
            return true;
        });
    }

    /** Completes when the disk has done the work that earlier calls of {@link #append} have left to it. */
    public CompletableFuture<Void> runsWritten() {
        return runs.written();
    }

    /** Appends the last unit of a shard and seals it in one write. Completes when the shard is durable and readable. */
    public CompletableFuture<Void> appendLast(ShardId shard, UnitData unit, long length) {
        if (unit.stripe() > 0 && runs.gathers(shard)) {
            append(shard, unit);
            return seal(shard, unit.stripe() + 1, length);
        }
        RecordHeader header = checkedHeader(RecordType.LAST_UNIT, shard, unit);
        return writeShard(shard, () -> openShards.appendLast(shard, length, header, unit.buffer()));
    }

    /**
     * Seals a shard with this many units and bytes. Completes when the shard is durable and readable.
     *
     * @throws StorageFailure if the numbers do not match what was appended, or the write failed; the shard is no longer
     * open then
     */
    public CompletableFuture<Void> seal(ShardId shard, int units, long length) {
        return runs.finish(shard, () -> writeShard(shard, () -> openShards.seal(shard, units, length)));
    }

    /** Discards an open shard without waiting. If the drive is busy, the next round of maintenance does it. */
    public void abort(ShardId shard) {
        runs.discard(shard);
        abortInLog(shard);
    }

    private void abortInLog(ShardId shard) {
        if (!lock.tryLock()) {
            openShards.abandon(shard);
            return;
        }
        try {
            openShards.abort(shard);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Durably deletes shards, including open ones, and returns how many of them existed. Other writes get their turn
     * between the steps.
     */
    public int deleteInSteps(Collection<ShardId> shards) {
        requireNoStall();
        return executor.read(() -> deletion.stepsFor(shards)).stream()
                .mapToInt(step -> delete(step).join())
                .sum();
    }

    /** Deletes the shards in one commit. */
    CompletableFuture<Integer> delete(Collection<ShardId> shards) {
        shards.forEach(runs::discard);
        return runWrite(lock, () -> deletion.delete(shards));
    }

    /** The number of units of a shard, or the highest possible number if the shard has lost its seal. */
    public int units(ShardId shard) {
        return executor.read(() -> reader.units(shard));
    }

    /** Reads one unit and verifies its checksum. */
    public UnitData read(ShardId shard, int stripe) {
        return read(shard, stripe, stripe + 1, Urgency.CLIENT, ByteBuffer::allocate);
    }

    /** Reads and verifies one unit for a caller that will also read the following ones before {@code end}. */
    public UnitData read(ShardId shard, int stripe, int end, Urgency urgency, ReadBufferAllocator buffers) {
        return executor.read(() -> reader.read(shard, stripe, end, urgency, buffers));
    }

    /** Reads and verifies one unit as it is on the disk. The page cache may have an intact copy of a damaged one. */
    public UnitData readUncached(ShardId shard, int stripe, ReadBufferAllocator buffers) {
        return executor.read(() -> reader.readUncached(shard, stripe, buffers));
    }

    /** Returns whether the shard is sealed and has all of its units. */
    public boolean contains(ShardId shard) {
        return executor.read(() -> index.contains(shard));
    }

    /** Returns whether the drive has at least a part of the shard. */
    public boolean stores(ShardId shard) {
        return executor.read(() -> index.find(shard).isStored());
    }

    /** Looks up neighbouring ids one after another, because they share blocks of the index. */
    private Set<ShardId> sealedAmong(Collection<ShardId> shards) {
        return executor.read(() -> shards.stream()
                .sorted(Comparator.comparing(ShardId::value))
                .filter(index::contains)
                .collect(Collectors.toSet()));
    }

    /**
     * Returns a page of shards ordered by id, including the incomplete ones that a start has kept. A shard that exists
     * during the whole listing is returned exactly once.
     *
     * @param after the last shard of the previous page
     */
    public List<SealedShard> list(Optional<ShardId> after, int limit) {
        return executor.read(() -> index.page(after.orElse(null), limit));
    }

    /** Summarizes the first stored shards whose ids have a time in a range, which excludes its end. */
    public ShardSummary summarize(long fromMillis, long untilMillis, long limit) {
        return executor.read(() -> {
            ShardSummary[] summary = {ShardSummary.EMPTY};
            index.forEachShard(ShardId.lastBefore(fromMillis).orElse(null), shard -> {
                boolean isInRange = shard.id().createdAt().toEpochMilli() < untilMillis;
                if (isInRange && shard.isStored()) {
                    summary[0] = summary[0].plus(shard.id(), shard.isSealed() && !quarantine.contains(shard.id()));
                }
                return isInRange && summary[0].count() < limit;
            });
            return summary[0];
        });
    }

    /** Returns the shards that are missing, incomplete or corrupt. */
    public List<ShardId> missing(Collection<ShardId> shards) {
        Set<ShardId> sealed = sealedAmong(shards);
        return shards.stream()
                .filter(shard -> !sealed.contains(shard) || quarantine.contains(shard))
                .toList();
    }

    /** Shards that are known to be corrupt and not deleted yet. */
    public List<ShardId> corrupt(int limit) {
        return quarantine.first(limit);
    }

    /** Marks shards as corrupt that were found so before the drive was reopened. Reopening does not repair them. */
    public void quarantine(Collection<ShardId> broken) {
        sealedAmong(broken).forEach(quarantine::add);
    }

    /**
     * Called before writes. The first catalogue that writes becomes the owner of the drive, and the drive stores the
     * highest epoch it has seen.
     */
    public void claimFor(CatalogueStamp stamp) {
        requireCatalogue(stamp);
        Superblock current = superblock;
        if (current.catalogue().isEmpty() || stamp.epoch() > current.epoch()) {
            runWrite(superblockLock, () -> {
                storeStamp(stamp);
                return true;
            });
        }
    }

    /**
     * The epoch of an idle catalogue stands still, so the first writes carry an old one. A drive that has changed
     * therefore stores the next epoch that is reported to it. Other drives are not woken for that.
     */
    public void noteEpoch(CatalogueStamp stamp) {
        requireCatalogue(stamp);
        reportedStamp = Optional.of(stamp);
    }

    /** Called before reads. Fails if the drive belongs to another catalogue. */
    public void requireCatalogue(CatalogueStamp stamp) {
        Superblock current = superblock;
        if (current.catalogue().isPresent() && !current.catalogue().get().equals(stamp.catalogue())) {
            throw new DriveForeign("drive " + current.drive() + " belongs to catalogue "
                    + current.catalogue().get() + ", not to " + stamp.catalogue()
                    + ": connect this node to the databases of that catalogue, or restore them from a backup."
                    + " Erasing the drive destroys its part of every object in that catalogue for good");
        }
    }

    /**
     * Called before shards are deleted because the catalogue does not reference them. Fails if the catalogue was
     * restored from a backup and is older than the drive's epoch.
     */
    public void requireUpToDate(CatalogueStamp stamp) {
        claimFor(stamp);
        long seen = superblock.epoch();
        if (stamp.epoch() < seen) {
            throw new CatalogueRolledBack("drive " + superblock.drive() + " has recorded epoch " + seen
                    + " of its catalogue, but the catalogue is at " + stamp.epoch()
                    + ": it was restored from a backup and may not contain all shards, so nothing is deleted");
        }
    }

    private void storeStamp(CatalogueStamp stamp) {
        Superblock current = superblock;
        requireCatalogue(stamp);
        Superblock next = new Superblock(
                current.drive(),
                current.node(),
                Optional.of(stamp.catalogue()),
                Math.max(stamp.epoch(), current.epoch()));
        if (!next.equals(current)) {
            health.requireWritable();
            store(next);
            superblock = next;
        }
    }

    private void store(Superblock next) {
        if (!next.equals(storedSuperblock)) {
            try {
                superblocks.write(next);
                storedSuperblock = next;
            } catch (DiskFullException _) {
                // Deletions must continue, since they free the space. Each round of maintenance tries again.
                return;
            } catch (IOException e) {
                throw health.fail("writing the superblock", e);
            }
        }
    }

    /** Returns why the drive has to be opened again; empty if it works or only hangs. */
    public Optional<StorageFailure> failure() {
        return health.failure();
    }

    /** Returns whether the disk fails even to read, so that the drive is of no use as a last resort. */
    public boolean isDiskDead() {
        return superblocks.areUnreadable();
    }

    /** Takes no lock and does not use the disk, so that a hanging drive cannot block the node's heartbeat. */
    public DriveStatus status() {
        IndexTotals totals = index.totals();
        int segmentCount = segments.all().size();
        return new DriveStatus(
                totals.shards,
                openShards.count(),
                totals.payloadBytes,
                totals.segmentBytes,
                Math.max(0, totals.segmentBytes - totals.liveRecordBytes - (long) segmentCount * RecordHeader.SIZE),
                store.bytes(),
                log.preparedBytes(),
                settings.reserveBytes() / directory.driveCount(),
                totals.deletionRecords,
                segmentCount,
                usableBytes,
                totalBytes,
                records.corruptions(),
                quarantine.size(),
                scrub.verifiedBytes(),
                scrub.finished(),
                wiper.wipedUntil(),
                health.failure().map(StorageFailure::message).or(this::stall),
                currentWarnings());
    }

    public void addWarning(String warning) {
        warnings.add(warning);
    }

    private List<String> currentWarnings() {
        List<String> all = new ArrayList<>(warnings);
        all.addAll(held.warnings());
        checkpointStall.warning("the checkpoint of the index").ifPresent(all::add);
        preparationStall.warning("the preparation of a file").ifPresent(all::add);
        scrub.warning().ifPresent(all::add);
        return all;
    }

    /** A stall is not a failure: nothing was lost, so the drive works again as soon as its disk answers. */
    private Optional<String> stall() {
        return syncStall.isStalled() || maintenanceStall.isStalled()
                ? Optional.of("the disk has not answered for more than " + StallDetector.LIMIT.toSeconds() + " seconds")
                : Optional.empty();
    }

    private void measureSpace() {
        try {
            usableBytes = Math.max(
                    0, (directory.usableBytes() - settings.reserveBytes()) / directory.driveCount() + spares.bytes());
            totalBytes = directory.totalBytes();
        } catch (IOException e) {
            throw health.fail("determining the free space", e);
        }
    }

    /** Syncs pending writes and closes the drive. Open shards are discarded. */
    @Override
    public void close() throws IOException {
        closing.countDown();
        commits.close();
        spares.close();
        index.requestCheckpoint();
        join(checkpointer);
        join(maintainer);
        join(preparer);
        join(scrubber);
        join(syncer);
        executor.close();
        discardOpenShards();
        commits.commit();
        boolean worked = !health.isFailed();
        // Clients may still be writing. The drive is marked as failed, so that they neither wait for a sync nor begin
        // another segment.
        lock.lock();
        try {
            var _ = health.fail("a request", new IOException("the drive is closed"));
        } finally {
            lock.unlock();
        }
        commits.commit();
        runs.discardAll();
        try (store;
                log) {
            if (worked) {
                index.checkpoint();
            }
        }
    }

    /** Deletes the shards that are still open, because the next start would keep them until a sweep. */
    private void discardOpenShards() {
        lock.lock();
        try {
            openShards.abortAll();
            deletion.deleteAborted();
        } catch (DriveFailed _) {
            // The failure is recorded, and a failed drive writes nothing.
            return;
        } finally {
            lock.unlock();
        }
    }

    Scrub newScrub(Duration every, long dailyBytes, BooleanSupplier proceed) {
        return new Scrub(directory, segments, contents, index, records, quarantine, every, dailyBytes, clock, proceed);
    }

    private boolean isOpen() {
        return closing.getCount() > 0;
    }

    /** Lets a simulation decide when each run is written. */
    void writeRunsOn(Executor inOrder) {
        runs.setThread(inOrder);
    }

    void checkpoint() {
        index.checkpoint();
    }

    void scrub() {
        scrub.run();
    }

    void commit() {
        commits.commit();
    }

    /** Creates the file of the next segment, if it is needed. */
    void prepare() {
        health.requireWritable();
        try {
            spares.prepareRequested();
        } catch (IOException e) {
            throw health.fail("preparing a file", e);
        }
    }

    /**
     * Runs one round of maintenance: discards idle open shards, deletes dead segments, and compacts at most one
     * segment.
     */
    boolean maintain() {
        maintenanceStall.begin();
        try {
            maintainSuperblock();
            deleteSparesWhenSpaceIsLow();
            expireIdleShardsAndHolds();
            commits.commit();
            boolean moreToDrop = compaction.dropDeadSegments();
            measureSpace();
            return moreToDrop || compaction.compactOne();
        } finally {
            pacer.end();
        }
    }

    /** Overwrites dead records for about as long as the compaction of a segment takes. Returns whether more are due. */
    boolean wipe() {
        health.requireWritable();
        maintenanceStall.begin();
        try {
            return wiper.step(settings.segmentBytes());
        } catch (DiskFullException _) {
            // There is no space for a footer or the checkpoint. Both are tried again.
            return false;
        } catch (IOException e) {
            throw health.fail("wiping deleted shards", e);
        } finally {
            pacer.end();
        }
    }

    private void expireIdleShardsAndHolds() {
        runs.writePaused();
        lock.lock();
        try {
            openShards.expireIdle();
            deletion.deleteAborted();
        } finally {
            lock.unlock();
        }
        try {
            held.releaseOne();
        } catch (IOException e) {
            throw health.fail("reading a damaged segment", e);
        }
    }

    private void maintainSuperblock() {
        superblockLock.lock();
        try {
            requirePresent();
            store(superblock);
            reportedStamp
                    .filter(stamp -> superblock.epoch() <= epochOfChange)
                    .filter(stamp -> superblock.catalogue().equals(Optional.of(stamp.catalogue())))
                    .ifPresent(this::storeStamp);
        } finally {
            superblockLock.unlock();
        }
    }

    /**
     * Open files survive the removal of their folder. Without this check, a removed drive would accept writes until the
     * next restart.
     */
    private void requirePresent() {
        try {
            Optional<Superblock> found = superblocks.readOrRestore(superblock);
            if (found.isEmpty() || !found.get().drive().equals(superblock.drive())) {
                throw new IOException("the folder is missing or contains another drive");
            }
        } catch (IOException e) {
            throw health.fail("reading the superblock", e);
        }
    }

    /** Computes the checksums outside the lock. */
    private RecordHeader checkedHeader(RecordType type, ShardId shard, UnitData unit) {
        try {
            if (!unit.verified() && RecordHeader.crcOf(unit.buffer()) != unit.crc()) {
                throw new UnitCorrupt(shard, unit.stripe());
            }
            return RecordHeader.of(type, shard, unit.stripe(), unit.crc(), unit.buffer());
        } catch (StorageFailure e) {
            abort(shard);
            throw e;
        }
    }

    private void syncLoop() {
        while (commits.awaitWork()) {
            syncStall.watch(commits::commit);
        }
    }

    private void checkpointLoop() {
        try {
            while (isOpen() && !health.isFailed()) {
                if (index.awaitCheckpoint() && !health.isFailed()) {
                    checkpointStall.watch(index::checkpoint);
                }
            }
        } catch (InterruptedException _) {
            // An interrupt ends the thread.
            Thread.currentThread().interrupt();
        }
    }

    private void maintenanceLoop() {
        while (!closesWithin(settings.maintenanceInterval().toNanos()) && !health.isFailed()) {
            boolean more = true;
            while (more && isOpen()) {
                try {
                    more = maintain();
                } catch (DriveFull _) {
                    // Tried again in the next round.
                    more = false;
                }
                more |= wipe();
            }
        }
    }

    private void deleteSparesWhenSpaceIsLow() {
        try {
            spares.deleteWhenSpaceIsLow();
        } catch (IOException e) {
            throw health.fail("deleting a spare file", e);
        }
    }

    private void prepareLoop() {
        try {
            while (spares.awaitRequest()) {
                preparationStall.watch(this::prepare);
            }
        } catch (InterruptedException _) {
            // An interrupt ends the thread.
            Thread.currentThread().interrupt();
        }
    }

    private void scrubLoop() {
        while (!closesWithin(Math.max(MIN_SCRUB_DELAY.toNanos(), scrub.dueIn().toNanos())) && !health.isFailed()) {
            scrub.run();
        }
    }

    private boolean closesWithin(long nanos) {
        try {
            return closing.await(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            // An interrupt ends the thread.
            return true;
        }
    }

    private static void join(@Nullable Thread thread) {
        boolean interrupted = false;
        while (thread != null && thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private <T> T writeShard(ShardId shard, Supplier<T> action) {
        try {
            return runWrite(lock, action);
        } catch (DriveBusy e) {
            abortInLog(shard);
            throw e;
        }
    }

    private <T> T runWrite(ReentrantLock required, Supplier<T> action) {
        requireNoStall();
        epochOfChange = Math.max(
                superblock.epoch(), reportedStamp.map(CatalogueStamp::epoch).orElse(0L));
        return executor.write(required, action);
    }

    private void requireNoStall() {
        Optional<String> stall = stall();
        if (stall.isPresent()) {
            throw new DriveBusy("drive " + health.drive() + " hangs: " + stall.get());
        }
    }
}
