package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.backup.BackupPlace.StoredFile;
import dev.anvil.backup.Pack;
import dev.anvil.backup.PackReader;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.PostgresSession;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The content of the objects in one place, which all its backups share (ADR 80).
 *
 * <p>A blob never changes, so it is copied once, into <em>packs</em>. The <em>index</em> tells where each extent of a
 * blob is, and which backups need it. The backups are numbered by <em>generations</em>, and a dead blob never becomes
 * live again, so those that need an extent form an interval. Each backup writes the whole index. A restore takes the
 * newest one, so packs can be rewritten and replaced without a change to older backups.
 *
 * <p>The files in the place decide, and the tables of the catalogue are a working copy. These rules keep every
 * finished backup usable, wherever a run is interrupted:
 *
 * <ol>
 *   <li>A pack is durable before a row points into it, and an index is written after all packs that it names.
 *   <li>No pack is deleted while a kept backup needs one of its extents, or while one of the two newest index files
 *       places such an extent there.
 *   <li>No pack is deleted while the place has a backup of this catalogue that the working copy does not cover.
 * </ol>
 *
 * <p>The caller holds the lock of the backups.
 */
final class ContentBackup {
    private static final Pattern PACK_FILE = Pattern.compile(".*/[0-9a-f-]{36}(\\.partial)?");

    /** Each run reads back one of this many packs. */
    private static final int PACKS_PER_SAMPLE = 200;

    private static final int CHECKS_AT_ONCE = 4;
    private static final int CHECK_PAGE = 1_000;

    /** A pack that no index names may belong to the running backup of a successor. */
    private static final Duration ORPHAN_AGE = Duration.ofDays(7);

    /** Locks are extended in steps, so that not every run sends a request for every pack. In percent of the period. */
    private static final int MIN_LOCK = 105;

    private static final int EXTENDED_LOCK = 130;

    private final BackupRows rows;
    private final BackupPlace place;
    private final UUID catalogue;
    private final PackIndex index;
    private final IndexFile indexFile;
    private final PackCopier copier;
    private final Consumer<String> progress;
    private final List<String> warnings = new ArrayList<>();
    private List<BackupName> unknownAtStart = List.of();
    private boolean hasOrphans;

    ContentBackup(
            BackupEnvironment environment,
            DatabaseUrls databases,
            BackupRows rows,
            BackupPlace place,
            Consumer<String> progress)
            throws SQLException {
        this.rows = rows;
        this.place = place;
        this.catalogue = rows.catalogue();
        this.index = rows.indexOf(place.address());
        this.indexFile = new IndexFile(place, new BackupEncryption(environment.variables()), databases.regional());
        this.copier = new PackCopier(environment, place, catalogue, index, progress);
        this.progress = progress;
    }

    /** Returns what an operator must know, although nothing has failed. */
    List<String> warnings() {
        return warnings;
    }

    /** Returns the backups with objects that the catalogue knows in this place, the newest first. */
    private List<BackupRows.Row> known() throws SQLException {
        return rows.newestFirst().stream()
                .filter(row ->
                        row.hasContents() && row.finished() && row.place().equals(place.address()))
                .sorted(Comparator.comparingLong(BackupRows.Row::generation).reversed())
                .toList();
    }

    /** Returns the backups of this catalogue in the place that the working copy does not cover, the newest first. */
    private List<BackupName> unknown(PlaceFiles files) throws SQLException {
        Set<BackupName> known = known().stream().map(BackupRows.Row::name).collect(Collectors.toSet());
        return files.withContents().stream()
                .filter(name -> name.isOf(catalogue) && !known.contains(name))
                .toList();
    }

    /** Makes the working copy fit the place, which may have been moved, exchanged or emptied since the last run. */
    void open() throws IOException, SQLException, InterruptedException {
        PlaceFiles files = PlaceFiles.of(place);
        List<BackupRows.Row> known = known();
        if (!known.isEmpty() && !files.hasIndex(known.getFirst().name())) {
            warnings.add("The backup " + known.getFirst().name() + " had disappeared from " + place.address() + ".");
            // Its index may have been the only one that knew of moved extents.
            index.markAsOutdated();
        }
        boolean isLoaded = (hasNewerIndex(files) || !index.hasPacks()) && load(files, Optional.empty());
        if (!isLoaded && !known.isEmpty() && known.stream().noneMatch(row -> files.hasIndex(row.name()))) {
            if (index.mayHaveOnlyCopies()) {
                throw new CommandFailure(
                        place.address() + " has none of its backups, although some objects may exist only"
                                + " there: mount its disk, or bring its files back");
            }
            index.clear();
        }
        unknownAtStart = unknown(files);
        compareWithPlace();
    }

    /** Fails unless the place has a backup that this store has there, and changes nothing. */
    private void requireKnownBackup() throws IOException, SQLException {
        PlaceFiles files = PlaceFiles.of(place);
        if (known().stream().noneMatch(row -> files.backups().containsKey(row.name()))) {
            throw new CommandFailure(
                    place.address() + " has none of the backups that this store has there: mount its disk");
        }
    }

    private boolean hasNewerIndex(PlaceFiles files) throws SQLException {
        List<BackupName> own = files.withContents().stream()
                .filter(name -> name.isOf(catalogue))
                .toList();
        return !own.isEmpty() && unknown(files).contains(own.getFirst());
    }

    void requireOwnPlace() throws SQLException {
        if (index.isOwnedByASuccessor()) {
            throw new CommandFailure(
                    "another store was declared the successor of this one, and has its backups in " + place.address()
                            + ". If this store is the right one, stop the other, and run `anvil backup take-over`");
        }
    }

    /** Lets a drill find the extents that its original has moved meanwhile, and the packs that have arrived late. */
    void follow() throws IOException, SQLException, InterruptedException {
        PlaceFiles files = PlaceFiles.of(place);
        if (hasNewerIndex(files) && load(files, Optional.empty())) {
            compareWithPlace();
            return;
        }
        for (int folder = 0; folder < Pack.FOLDERS; folder++) {
            List<PackIndex.PackRow> missing = index.missingPacksIn(folder);
            Map<String, List<StoredFile>> present = missing.isEmpty() ? Map.of() : filesIn(folder);
            for (PackIndex.PackRow pack : missing) {
                for (StoredFile file : present.getOrDefault(path(pack), List.of())) {
                    if (file.bytes() == pack.bytes()) {
                        index.noteFile(pack.id(), file.version());
                        index.noteCheck(pack.id(), damagedPositions(index.extentsOf(pack.id())));
                        index.countDamage();
                    }
                }
            }
        }
    }

    /** Loads the newest index that can be read, and covers the required backup. Returns false if there is none. */
    boolean load(PlaceFiles files, Optional<BackupName> required)
            throws IOException, SQLException, InterruptedException {
        for (PlaceFiles.Index candidate : files.indexesOf(catalogue)) {
            try {
                if (indexFile.load(candidate, files.backups().keySet(), required)) {
                    return true;
                }
            } catch (CommandFailure e) {
                progress.accept("an index is left out: " + e.getMessage());
            }
        }
        return false;
    }

    /**
     * Finds the packs that are missing or have another size, without reading any. A pack is written once, so another
     * version counts only if its own is gone, as in a copy of the place.
     */
    void compareWithPlace() throws IOException, SQLException {
        for (int folder = 0; folder < Pack.FOLDERS; folder++) {
            Map<String, List<StoredFile>> files = filesIn(folder);
            for (PackIndex.PackRow pack : index.packsIn(folder)) {
                List<StoredFile> versions = Objects.requireNonNullElse(files.remove(path(pack)), List.of());
                Optional<StoredFile> file = versions.stream()
                        .filter(one -> one.version().equals(pack.version()))
                        .findAny()
                        .or(() -> versions.reversed().stream().findFirst());
                String version = file.map(StoredFile::version).orElse(null);
                if (pack.bytes() > 0 && !Objects.equals(version, pack.version())) {
                    index.noteFile(pack.id(), version);
                }
                if (file.filter(one -> one.bytes() == pack.bytes()).isEmpty()) {
                    index.markAsDamaged(pack.id());
                }
            }
            hasOrphans |= !files.isEmpty();
        }
        index.countDamage();
    }

    /** Returns the versions of each pack, and no file with another name. */
    private Map<String, List<StoredFile>> filesIn(int folder) throws IOException {
        return place.list(Pack.folder(catalogue, folder)).stream()
                .filter(file -> PACK_FILE.matcher(file.path()).matches())
                .collect(Collectors.groupingBy(StoredFile::path, HashMap::new, Collectors.toList()));
    }

    private String path(PackIndex.PackRow pack) {
        return Pack.path(catalogue, pack.id());
    }

    /**
     * Copies the live blobs that the place lacks. This can take days, so it precedes the snapshot, and keeps no deleted
     * blob on the drives meanwhile.
     *
     * @param catalogueBytes the expected size of the file of the catalogue
     */
    void copyLiveBlobs(long catalogueBytes) throws IOException, SQLException, InterruptedException {
        deleteInterruptedPacks();
        PackIndex.Amount missing = index.wantMissing();
        long needed = missing.bytes() + missing.bytes() / 4_096 + missing.extents() * 64 + catalogueBytes;
        OptionalLong free = place.freeBytes();
        progress.accept("copying " + new HumanReadableBytes(missing.bytes())
                + " of new content; the backup needs about "
                + new HumanReadableBytes(needed) + " in " + place.address()
                + (free.isPresent() ? ", where " + new HumanReadableBytes(free.getAsLong()) + " are free" : ""));
        if (needed > free.orElse(Long.MAX_VALUE)) {
            throw new CommandFailure(
                    "the backup needs about " + new HumanReadableBytes(needed) + ", but " + place.address()
                            + " has only " + new HumanReadableBytes(free.orElseThrow())
                            + " free: make room there, for example with `anvil backup delete`");
        }
        copier.copyNew(index.lastGeneration() + 1);
        index.analyze();
    }

    private void deleteInterruptedPacks() throws IOException, SQLException {
        for (PackIndex.PackRow pack : index.unwrittenPacks()) {
            // Under object lock, the file is an orphan from now on.
            boolean _ = place.delete(path(pack));
            index.forgetPack(pack.id());
        }
    }

    /** Returns the generation of the backup, whose snapshot must follow. */
    long beginGeneration(int keep) throws SQLException {
        return index.beginGeneration(keep);
    }

    void noteSnapshot(PostgresSession snapshot) throws SQLException {
        index.wantMissingOf(snapshot);
    }

    /** Copies the blobs that were new in the snapshot, which the drives keep for it (rule KEPT). Writes the index. */
    void complete(BackupName name, long generation, Instant started)
            throws IOException, SQLException, InterruptedException {
        copier.copyNew(generation);
        long uncopied = index.wantedBlobs();
        if (uncopied > 0) {
            warnings.add("The backup lacks " + HumanReadableText.count(uncopied, "object")
                    + " that could not be read from the drives: see `anvil status`.");
        }
        requireNoOtherWriter();
        long damaged = index.damagedPacks();
        compareWithPlace();
        if (index.damagedPacks() > damaged) {
            throw new CommandFailure("packs have disappeared from " + place.address() + " during the backup");
        }
        rows.noteContents(name, uncopied, lockPacks(started));
        indexFile.write(index.placeId(), PlaceFiles.indexPath(name, generation));
    }

    /** A run can be suspended for so long that a successor appears meanwhile, which may have deleted its packs. */
    private void requireNoOtherWriter() throws IOException, SQLException {
        List<BackupName> others = unknown(PlaceFiles.of(place)).stream()
                .filter(name -> !unknownAtStart.contains(name))
                .toList();
        if (!others.isEmpty()) {
            throw new CommandFailure("another store has written the backup " + others.getFirst() + " to "
                    + place.address() + " meanwhile. Only one of an original and its successor may run");
        }
    }

    /** The bucket locks new files by itself, but older packs must last as long. Returns until when all of them do. */
    private Optional<Instant> lockPacks(Instant started) throws IOException, SQLException {
        Optional<Duration> period = place.lockPeriod();
        if (period.isEmpty()) {
            return Optional.empty();
        }
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Duration percent = period.get().dividedBy(100);
        Instant until = now.plus(percent.multipliedBy(EXTENDED_LOCK));
        for (int folder = 0; folder < Pack.FOLDERS; folder++) {
            for (PackIndex.PackRow pack : index.packsToLockIn(folder, now.plus(percent.multipliedBy(MIN_LOCK)))) {
                place.extendLock(path(pack), Objects.requireNonNull(pack.version()), until);
                index.noteLock(pack.id(), until);
            }
        }
        return Optional.of(started.plus(period.get()));
    }

    /** Reads back the packs that have waited longest, and those that are known as damaged. */
    void checkSample() throws IOException, SQLException, InterruptedException {
        check(index.prioritizeDamagedPacks() + Math.ceilDiv(index.packCount(), PACKS_PER_SAMPLE));
    }

    /**
     * Reads all packs, and returns their number.
     *
     * @param mayWrite false if damage is only reported
     */
    long verify(boolean mayWrite) throws IOException, SQLException, InterruptedException {
        requireKnownBackup();
        open();
        long count = index.packCount();
        check(count);
        if (mayWrite) {
            requireOwnPlace();
        }
        replaceDamagedPacks(mayWrite);
        if (mayWrite) {
            renewIndex();
        }
        return count;
    }

    private void check(long count) throws IOException, SQLException, InterruptedException {
        TransferProgress checked =
                new TransferProgress("checked", count, packs -> HumanReadableText.count(packs, "pack"), progress);
        String started = index.now();
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (long left = count; left > 0; left -= CHECK_PAGE) {
                Deque<Map.Entry<UUID, Future<int[]>>> running = new ArrayDeque<>();
                Iterator<PackIndex.PackRow> packs = index.packsToCheck(started, (int) Math.min(left, CHECK_PAGE))
                        .iterator();
                while (packs.hasNext() || !running.isEmpty()) {
                    if (packs.hasNext() && running.size() < CHECKS_AT_ONCE) {
                        UUID pack = packs.next().id();
                        List<PackIndex.Copy> extents = index.extentsOf(pack);
                        running.add(Map.entry(pack, readers.submit(() -> damagedPositions(extents))));
                    } else {
                        Map.Entry<UUID, Future<int[]>> first = running.remove();
                        index.noteCheck(first.getKey(), PackCopier.resultOf(first.getValue()));
                        checked.add(1);
                    }
                }
            }
        }
    }

    /** An error counts as damage, such as a bad sector, unless the whole place has stopped answering. */
    private int[] damagedPositions(List<PackIndex.Copy> extents) throws IOException {
        Set<PackReader.Wanted> unverified =
                extents.stream().map(PackIndex.Copy::location).collect(Collectors.toCollection(HashSet::new));
        try {
            new PackReader(place, catalogue)
                    .read(
                            List.copyOf(unverified),
                            (extent, content) -> content.ifPresent(_ -> unverified.remove(extent)));
        } catch (IOException e) {
            List<StoredFile> _ = place.list("");
            progress.accept("a pack cannot be read: " + FailureMessage.of(e));
        }
        return unverified.stream()
                .mapToInt(extent -> extent.extent().position())
                .toArray();
    }

    /** @param mayWrite false if the damage is only reported */
    void replaceDamagedPacks(boolean mayWrite) throws IOException, SQLException, InterruptedException {
        long damaged = index.damagedPacks();
        if (damaged == 0) {
            index.countDamage();
            return;
        }
        if (mayWrite) {
            progress.accept("replacing " + HumanReadableText.count(damaged, "damaged or missing pack"));
            PackIndex.Amount _ = index.wantDamagedPacks();
            copier.move();
        }
        index.countDamage();
        long left = index.damagedPacks();
        warnings.add(place.address() + " had " + HumanReadableText.count(damaged, "damaged or missing pack")
                + ", so check its disk. "
                + (left == 0
                        ? "All content was copied again."
                        : "Some content has no other copy: `anvil backup list` shows which backups are incomplete."));
    }

    /** Writes the index again under the names of the newest backups, if extents have moved. */
    private void writeIndexIfOutdated() throws IOException, SQLException, InterruptedException {
        if (index.isOutdated()) {
            writeIndexFor(known());
        }
    }

    /** An intact file may still be an earlier index with the same name, which the place has put back. */
    private void renewIndex() throws IOException, SQLException, InterruptedException {
        List<PlaceFiles.Index> indexes = PlaceFiles.of(place).indexesOf(catalogue);
        if (!indexes.isEmpty() && !indexFile.isIntact(indexes.getFirst())) {
            warnings.add("The index " + indexes.getFirst().file().path() + " was damaged, and has been written again.");
        }
        writeIndexFor(known());
    }

    /** Two files get it, because only an index has the keys of the packs, and one file can be damaged. */
    private void writeIndexFor(List<BackupRows.Row> newestFirst)
            throws IOException, SQLException, InterruptedException {
        for (BackupRows.Row row : newestFirst.stream().limit(2).toList()) {
            indexFile.write(index.placeId(), PlaceFiles.indexPath(row.name(), row.generation()));
        }
        index.noteWritten();
    }

    /** The newest backup may have the only index that knows where the extents of the others are now. */
    void prepareDeletionOf(BackupName name) throws IOException, SQLException, InterruptedException {
        List<BackupRows.Row> known = known();
        if (known.size() == 1 && index.mayHaveOnlyCopies()) {
            throw new CommandFailure(
                    "some objects may exist only in this backup: wait until `anvil status` shows neither a repair nor a restore");
        }
        if (known.size() > 1 && known.getFirst().name().equals(name)) {
            writeIndexFor(known.subList(1, known.size()));
        }
    }

    /** Frees the space that no kept backup needs. */
    void prune() throws IOException, SQLException, InterruptedException {
        List<BackupName> unknown = unknown(PlaceFiles.of(place));
        if (!unknown.isEmpty()) {
            warnings.add(
                    "No space is freed in " + place.address() + ", because the index there does not cover the backup "
                            + unknown.getFirst() + ". If you do not need it, delete the two files with that name.");
            return;
        }
        if (known().isEmpty()) {
            index.endAllExtents();
        }
        deleteUnneededPacks();
        PackIndex.Amount moving = index.wantWastefulPacks();
        if (moving.extents() > 0) {
            progress.accept("copying " + new HumanReadableBytes(moving.bytes())
                    + " out of packs that have much deleted content");
            copier.move();
            deleteUnneededPacks();
        }
        if (hasOrphans) {
            deleteOrphans();
        }
        index.forgetObjectsWithoutExtents();
        index.forgetMovedPlaces();
        index.unregisterIfEmpty();
    }

    private void deleteUnneededPacks() throws IOException, SQLException, InterruptedException {
        writeIndexIfOutdated();
        for (int folder = 0; folder < Pack.FOLDERS; folder++) {
            for (PackIndex.PackRow pack : index.unneededPacksIn(folder)) {
                if (place.delete(path(pack))) {
                    index.forgetPack(pack.id());
                }
            }
        }
    }

    /** A store that was lost during a backup leaves packs that no index names. */
    private void deleteOrphans() throws IOException, SQLException {
        Instant oldEnough = Instant.now().minus(ORPHAN_AGE);
        for (int folder = 0; folder < Pack.FOLDERS; folder++) {
            Map<String, List<StoredFile>> files = filesIn(folder);
            index.packsIn(folder).forEach(pack -> files.remove(path(pack)));
            for (List<StoredFile> versions : files.values()) {
                StoredFile orphan = versions.getFirst();
                if (orphan.modified().isBefore(oldEnough)) {
                    boolean _ = place.delete(orphan.path());
                }
            }
        }
    }
}
