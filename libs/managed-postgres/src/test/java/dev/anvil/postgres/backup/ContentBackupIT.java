package dev.anvil.postgres.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.backup.BackupPlace;
import dev.anvil.backup.Pack;
import dev.anvil.backup.PackReader;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.metadata.blob.BlobLayoutParser;
import dev.anvil.metadata.database.Schema;
import dev.anvil.model.ByteRange;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.MemoryNodeSettings;
import dev.anvil.postgres.NodeSettings;
import dev.anvil.postgres.TestDrives;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.member.CatalogueTakeover;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Backups with objects, of a catalogue without services. The content of a blob follows from its id, and a restore is
 * checked by reading every live blob from the packs. {@code BackupContentsIT} uses whole instances.
 */
@RunsIn(Level.BACKUPS)
class ContentBackupIT {
    private static final String KEY = "ab".repeat(32);
    private static final int MIB = 1 << 20;
    private static final AtomicInteger DATABASES = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static EmbeddedPostgres server;

    @TempDir
    private Path place;

    private final Set<UUID> unreadable = ConcurrentHashMap.newKeySet();
    private final AtomicLong readBytes = new AtomicLong();
    private final AtomicLong failsAfterBytes = new AtomicLong(Long.MAX_VALUE);
    private final Set<UUID> live = new HashSet<>();
    private Consumer<String> onStep = _ -> {};
    private Store store;
    private long nextBlob;

    @BeforeAll
    static void start() throws Exception {
        server = EmbeddedPostgres.start(folder.resolve("server"), "password", System.getenv(), _ -> {});
        Schema.GLOBAL.migrate(PostgresSession.dataSource(server.urls().global()));
        Schema.REGIONAL.migrate(PostgresSession.dataSource(server.urls().regional()));
        String keyId = AesGcm.idOf(HexFormat.of().parseHex(KEY));
        execute(server.urls().global(), "insert into key_check (key_id, ciphertext) values ('" + keyId + "', '')");
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @BeforeEach
    void createStore() throws Exception {
        store = newStore(server.urls().global(), newDatabase("anvil_regional"));
    }

    @Test
    @RunsIn(Level.CI)
    void onlyNewBlobsAreCopiedAndEachBackupKeepsItsMoment() throws Exception {
        List<UUID> small = add(300, 10_000);
        add(1, 9 * MIB + 1);
        add(1, 0);
        Set<UUID> atFirst = Set.copyOf(live);
        String first = store.backUp(7).name();
        delete(small.subList(0, 3));
        add(3, 10_000);
        readBytes.set(0);

        Backups.Created second = store.backUp(7);

        assertThat(readBytes).hasValue(30_000);
        assertThat(second.warnings()).isEmpty();
        assertThat(store.text("select count(*) from kept_blob")).isEqualTo("0");
        assertThat(contentsOf(first)).isEqualTo(atFirst);
    }

    @Test
    void blobsThatAppearAndDieAroundTheSnapshotAreInTheBackup() throws Exception {
        add(5, 1_000);
        List<UUID> late = new ArrayList<>();
        onStep = step -> {
            if (step.contains("of new content")) {
                late.addAll(add(2, 1_000));
            }
        };
        store.afterSnapshot = () -> delete(late);

        Backups.Created created = store.backUp(7);

        assertThat(created.complete()).isTrue();
        assertThat(contentsOf(created.name())).hasSize(7).containsAll(late);
        assertThat(store.text("select release_kept_blobs(10)")).isEqualTo("2");
    }

    @Test
    void anInterruptedBackupResumes() throws Exception {
        add(40, 4 * MIB);
        failsAfterBytes.set(140L * MIB);
        assertThatThrownBy(() -> store.backUp(7)).hasMessageContaining("injected");
        failsAfterBytes.set(Long.MAX_VALUE);
        readBytes.set(0);

        String name = store.backUp(7).name();

        assertThat(readBytes.get()).isLessThanOrEqualTo(96L * MIB);
        assertThat(packBytes()).isLessThan(161L * MIB);
        assertThat(contentsOf(name)).isEqualTo(live);
    }

    @Test
    void pruningBoundsThePlaceAndKeepsOlderBackupsUsable() throws Exception {
        Random random = Seed.random();
        add(400, 100_000);
        Map<String, Set<UUID>> moments = new LinkedHashMap<>();
        for (int round = 0; round < 6; round++) {
            List<UUID> victims = new ArrayList<>(new TreeSet<>(live));
            Collections.shuffle(victims, random);
            delete(victims.subList(0, 80));
            add(40, 100_000);
            moments.put(store.backUp(2).name(), Set.copyOf(live));

            Set<UUID> needed = new HashSet<>();
            moments.values().stream().skip(Math.max(0, round - 1)).forEach(needed::addAll);
            assertThat(packBytes()).as("round %s", round).isLessThan((long) (1.3 * 100_000 * needed.size()));
        }
        List<String> kept = List.copyOf(moments.keySet()).subList(4, 6);

        store.backups().delete(kept.getLast(), false, _ -> {});
        assertThat(contentsOf(kept.getFirst())).isEqualTo(moments.get(kept.getFirst()));

        store.backups().delete(kept.getFirst(), false, _ -> {});
        assertThat(files()).isEmpty();
        assertThat(store.text("select count(*) from backup_place")).isEqualTo("0");
    }

    @Test
    void damagedAndMissingPacksAreReplacedForAllBackups() throws Exception {
        add(12, 4 * MIB);
        String first = store.backUp(7).name();
        Set<UUID> atFirst = Set.copyOf(live);
        Files.delete(packs().getFirst());

        assertThat(store.backUp(7).warnings())
                .singleElement()
                .asString()
                .contains("1 damaged or missing pack", "copied again");
        packs().forEach(ContentBackupIT::flipAByte);
        Backups.Verified verified = store.backups().verify(place.toString(), _ -> {});

        assertThat(verified.warnings()).singleElement().asString().contains("3 damaged or missing packs");
        assertThat(verified.incomplete()).isEmpty();
        assertThat(contentsOf(first)).isEqualTo(atFirst);
    }

    @Test
    void eachRunChecksAnotherPack() throws Exception {
        add(8, 4 * MIB);
        var _ = store.backUp(7);
        packs().forEach(ContentBackupIT::flipAByte);
        for (int run = 0; run < 2; run++) {
            assertThat(store.backUp(7).warnings()).singleElement().asString().contains("1 damaged or missing pack");
        }
        assertThat(store.backups().verify(place.toString(), _ -> {}).warnings()).isEmpty();
    }

    @Test
    void contentWithoutAnotherCopyMakesOnlyItsBackupsIncomplete() throws Exception {
        List<UUID> gone = add(1, 1_000);
        String first = store.backUp(7).name();
        Path pack = packs().getFirst();
        delete(gone);
        unreadable.addAll(gone);
        add(1, 1_000);
        var _ = store.backUp(7);
        flipAByte(pack);

        assertThat(store.backups().verify(place.toString(), _ -> {}).incomplete())
                .singleElement()
                .asString()
                .contains(first, "1 object");

        unreadable.addAll(add(2, 1_000));
        Backups.Created lacking = store.backUp(7);
        assertThat(lacking.complete()).isFalse();
        assertThat(store.text("select warning from backup_status")).contains("lacks 2 objects");
    }

    @Test
    void purgedContentLeavesThePlaceWithItsLastBackup() throws Exception {
        UUID purged = add(100, 1_000).getFirst();
        String holder = store.backUp(2).name();
        Path pack = packs().getFirst();
        delete(List.of(purged));
        String object = "'" + purged + "', 'key'";
        var _ = store.text("select note_packed_objects('{" + purged + "}', array[object_hash(" + object + ")])");
        var _ = store.text("select give_up_object('{" + purged + "}', 'key', 10)");

        assertThat(store.text("select name || ' ' || runs from backups_with_purged(" + object + ")"))
                .isEqualTo(holder + " 2");
        var _ = store.backUp(2);
        assertThat(pack).exists();
        String last = store.backUp(2).name();

        assertThat(pack).doesNotExist();
        assertThat(store.text("select count(*) from packed_object")).isEqualTo("0");
        assertThat(contentsOf(last)).isEqualTo(live);
    }

    @Test
    void aDrillChangesNothingAndItsSuccessorKeepsLaterBackupsAndFencesTheOriginal() throws Exception {
        List<UUID> early = add(10, 1_000);
        String first = store.backUp(7).name();
        delete(early);
        add(10, 1_000);
        String second = store.backUp(7).name();
        List<Path> before = files();

        Store drill = restored(first);
        assertThatThrownBy(() -> drill.backUp(1)).hasMessageContaining("drill");
        assertThatThrownBy(() -> drill.backups().delete(second, false, _ -> {})).hasMessageContaining("drill");
        assertThat(drill.backups().verify(place.toString(), _ -> {}).incomplete())
                .isEmpty();
        assertThat(files()).isEqualTo(before);

        assertThat(drill.backups().takeOver()).isTrue();
        readBytes.set(0);
        String third = drill.backUp(2).name();

        assertThat(readBytes).hasValue(0);
        assertThat(contentsOf(third)).containsExactlyInAnyOrderElementsOf(early);
        assertThat(contentsOf(second)).isEqualTo(live);
        assertThatThrownBy(() -> store.backUp(1)).hasMessageContaining("successor");
    }

    @Test
    void twoDisksTakeTurnsAtOnePath(@TempDir Path shelf) throws Exception {
        add(10, 1_000);
        String onFirst = store.backUp(7).name();
        Set<UUID> atFirst = Set.copyOf(live);
        Files.move(place, shelf.resolve("first"));
        Files.createDirectory(place);
        assertThat(store.backUp(7).warnings()).singleElement().asString().contains("had disappeared");
        Files.move(place, shelf.resolve("second"));
        Files.move(shelf.resolve("first"), place);
        add(1, 1_000);
        readBytes.set(0);

        String again = store.backUp(7).name();

        assertThat(readBytes).hasValue(1_000);
        assertThat(contentsOf(onFirst)).isEqualTo(atFirst);
        assertThat(contentsOf(again)).isEqualTo(live);
    }

    @Test
    void onlyPacksAreDeletedAndNoLinkIsFollowed(@TempDir Path elsewhere) throws Exception {
        add(1, 1_000);
        var _ = store.backUp(1);
        Path pack = packs().getFirst();
        FileTime old = FileTime.from(Instant.EPOCH);
        Path foreign = Files.setLastModifiedTime(Files.createFile(pack.resolveSibling("notes.txt")), old);
        Path orphan = Files.setLastModifiedTime(Files.createFile(pack.resolveSibling(new UUID(1, 1).toString())), old);

        var _ = store.backUp(1);

        assertThat(foreign).exists();
        assertThat(orphan).doesNotExist();
        Path unused = Objects.requireNonNull(pack.getParent())
                .resolveSibling(pack.toString().contains("/00/") ? "01" : "00");
        Files.createSymbolicLink(unused, elsewhere);
        assertThatThrownBy(() -> store.backUp(1)).hasMessageContaining("symbolic link");
    }

    @Test
    void aPlaceThatKeepsNoPackDisplacesNoBackup() throws Exception {
        add(1, 1_000);
        String first = store.backUp(1).name();
        Set<UUID> atFirst = Set.copyOf(live);
        add(1, 1_000);
        BackupPlace real = BackupPlace.of(place.toString(), Map.of(), InstantSource.system());
        BackupPlace forgetful = (BackupPlace) java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BackupPlace.class}, (_, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    if (result instanceof BackupPlace.StoredFile file
                            && file.path().startsWith("packs-")) {
                        Files.write(place.resolve(file.path()), new byte[0]);
                    }
                    return result;
                });

        try (BackupRows rows = BackupRows.open(store.urls)) {
            assertThatThrownBy(() -> BackupCreator.create(
                            store, store.urls, rows, () -> forgetful, new Backups.Options(1, true), _ -> {}))
                    .hasMessageContaining("does not return it");
        }
        assertThat(contentsOf(first)).isEqualTo(atFirst);
    }

    @Test
    void theLastBackupStaysWhileTheDrivesMayLackItsContent(@TempDir Path shelf) throws Exception {
        add(3, 1_000);
        String only = store.backUp(1).name();
        execute(store.urls.regional(), "update catalogue set halted_at = now()");

        assertThatThrownBy(() -> store.backups().delete(only, false, _ -> {}))
                .hasMessageContaining("only in this backup");

        FileSystemUtils.copyRecursively(place, shelf);
        assertThatThrownBy(() -> store.backups().verify(shelf.toString(), _ -> {}))
                .hasMessageContaining("has no backup");
        FileSystemUtils.deleteRecursively(place);
        Files.createDirectory(place);
        assertThatThrownBy(() -> store.backups().verify(place.toString(), _ -> {}))
                .hasMessageContaining("mount its disk");
        assertThatThrownBy(() -> store.backUp(1)).hasMessageContaining("mount its disk");
        assertThat(store.text("select count(*) from packed_extent where not damaged"))
                .isEqualTo("3");
    }

    @Test
    void aSuspendedBackupOfTheOriginalYieldsToTheSuccessor() throws Exception {
        add(3, 1_000);
        String first = store.backUp(1).name();
        Store successor = restored(first);
        var _ = successor.backups().takeOver();
        List<String> ofSuccessor = new ArrayList<>();
        store.afterSnapshot =
                () -> assertThatCode(() -> ofSuccessor.add(successor.backUp(1).name()))
                        .doesNotThrowAnyException();

        assertThatThrownBy(() -> store.backUp(1)).hasMessageContaining("another store");

        assertThat(files())
                .filteredOn(file -> file.toString().endsWith(".anvil-index"))
                .singleElement()
                .asString()
                .contains(ofSuccessor.getFirst());
        assertThat(contentsOf(ofSuccessor.getFirst())).isEqualTo(live);
    }

    @Test
    void rewrittenPacksSurviveADamagedIndex() throws Exception {
        List<UUID> blobs = add(10, 1_000);
        var _ = store.backUp(2);
        delete(blobs.subList(0, 5));
        String second = store.backUp(2).name();
        String third = store.backUp(2).name();

        flipAByte(place.resolve(third + ".3.anvil-index"));

        assertThat(packBytes()).isLessThan(6_000);
        assertThat(contentsOf(second)).isEqualTo(live);
        assertThat(contentsOf(third)).isEqualTo(live);
    }

    @Test
    void aLostIndexIsWrittenAgain() throws Exception {
        add(3, 1_000);
        var _ = store.backUp(7);
        add(3, 1_000);
        String newest = store.backUp(7).name();
        Files.delete(place.resolve(newest + ".2.anvil-index"));

        assertThat(store.backups().verify(place.toString(), _ -> {}).incomplete())
                .isEmpty();

        assertThat(contentsOf(newest)).isEqualTo(live);
    }

    @Test
    void aBackupThatDoesNotFitIsRefusedBeforeItBegins() throws Exception {
        add(1, 1_000);
        String first = store.backUp(1).name();
        long free = Files.getFileStore(place).getUsableSpace();
        List<UUID> huge = add((int) (free / (1L << 30)) + 2, 1 << 30);
        List<Path> before = files();

        assertThatThrownBy(() -> store.backUp(1)).hasMessageContaining("has only");

        assertThat(files()).isEqualTo(before);
        delete(huge);
        assertThat(contentsOf(first)).isEqualTo(live);
    }

    private List<UUID> add(int count, int length) {
        List<UUID> blobs = Stream.generate(
                        () -> TimeOrderedUuid.create(Instant.ofEpochMilli(++nextBlob), nextBlob, nextBlob))
                .limit(count)
                .toList();
        execute(store.urls.regional(), """
                insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                select unnest(%s), %s, now(), 1, 1024, 1, 0, 1, decode(repeat('7', 64), 'hex')""".formatted(array(blobs), length));
        live.addAll(blobs);
        return blobs;
    }

    private void delete(List<UUID> blobs) {
        execute(store.urls.regional(), "select change_references('{}', " + array(blobs) + ", '0')");
        blobs.forEach(live::remove);
    }

    private static String array(List<UUID> blobs) {
        return blobs.stream().map(UUID::toString).collect(Collectors.joining(",", "'{", "}'::uuid[]"));
    }

    private static byte[] content(UUID blob, long offset, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(blob.getMostSignificantBits() * 31 + offset).nextBytes(bytes);
        return bytes;
    }

    /** Restores the backup as a new store, and returns its live blobs after comparing all their bytes. */
    private Set<UUID> contentsOf(String backup) throws Exception {
        Store restored = restored(backup);
        try (PostgresSession session = PostgresSession.open(restored.urls.regional());
                BackupPlace files = BackupPlace.of(place.toString(), Map.of(), InstantSource.system())) {
            assertThat(
                            session.number(
                                    "select count(*) from blob where not exists (select from blobs_in_backup(array[blob_id], array[length]))"))
                    .isZero();
            List<PackReader.Wanted> extents = session.rows(
                    "select e.*, key from packed_extent e join pack using (pack_id) join blob using (blob_id)",
                    (row, _) -> new PackReader.Wanted(
                            new Pack(row.getObject("pack_id", UUID.class), row.getBytes("key")),
                            "",
                            new Pack.Extent(
                                    row.getObject("blob_id", UUID.class),
                                    row.getInt("number"),
                                    row.getInt("position"),
                                    row.getInt("length")),
                            ByteRange.whole(row.getInt("length"))));
            new PackReader(files, UUID.fromString(session.text("select catalogue_id from catalogue")))
                    .read(extents, (wanted, bytes) -> {
                        Pack.Extent extent = wanted.extent();
                        assertThat(Arrays.mismatch(
                                        bytes.orElseThrow(),
                                        content(extent.blob(), extent.offsetInBlob(), extent.length())))
                                .isNegative();
                    });
            return Set.copyOf(session.rows("select blob_id from blob", (row, _) -> row.getObject(1, UUID.class)));
        }
    }

    private Store restored(String backup) throws Exception {
        Store restored = newStore(newDatabase("template0"), newDatabase("template0"));
        var _ = restored.backups().restoreAsNewStore(place.toString(), Optional.of(backup), List.of(), _ -> {});
        return restored;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(place)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private List<Path> packs() throws IOException {
        return files().stream()
                .filter(file -> file.toString().contains("/packs-"))
                .toList();
    }

    private long packBytes() throws IOException {
        return packs().stream().mapToLong(file -> file.toFile().length()).sum();
    }

    private static void flipAByte(Path file) {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            int first = bytes.read();
            bytes.seek(0);
            bytes.write(first ^ 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** No temporary server can start in its folder, which saves seconds for each backup. */
    private Store newStore(String global, String regional) throws IOException {
        DataFolder data = new DataFolder(Files.createDirectory(folder.resolve("store-" + DATABASES.incrementAndGet())));
        Files.createSymbolicLink(
                new DataFolder(Files.createDirectories(data.backupTest())).postgres(), folder.resolve("nowhere"));
        return new Store(data, new DatabaseUrls(global, regional));
    }

    private static String newDatabase(String template) {
        String name = "copy_" + DATABASES.incrementAndGet();
        execute(server.urls().global(), "create database " + name + " template " + template);
        return server.urls().global().replace("anvil_global", name);
    }

    private static void execute(String url, String sql) {
        try (PostgresSession session = PostgresSession.open(url)) {
            session.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An installation with external databases, whose drives compute the content of each blob. */
    private final class Store implements BackupEnvironment, DriveContents {
        private final DataFolder data;
        private final DatabaseUrls urls;
        private Runnable afterSnapshot = () -> {};

        Store(DataFolder data, DatabaseUrls urls) {
            this.data = data;
            this.urls = urls;
        }

        Backups backups() {
            return new Backups(this);
        }

        Backups.Created backUp(int keep) throws Exception {
            return backups().create(place.toString(), new Backups.Options(keep, true), onStep);
        }

        String text(String query) throws SQLException {
            try (PostgresSession session = PostgresSession.open(urls.regional())) {
                return session.text(query);
            }
        }

        @Override
        public boolean read(byte[] layout, ByteRange range, WritableByteChannel out) throws IOException {
            UUID blob = BlobLayoutParser.parseBlob(layout).blob().value();
            if (unreadable.contains(blob)) {
                return false;
            }
            if (readBytes.addAndGet(range.length()) > failsAfterBytes.get()) {
                throw new IOException("injected");
            }
            out.write(ByteBuffer.wrap(content(blob, range.offset(), (int) range.length())));
            return true;
        }

        @Override
        public void close() {}

        @Override
        public DriveContents openDrives() {
            return this;
        }

        /** A backup calls this just after its snapshots. */
        @Override
        public void requireNoLaterKey() {
            afterSnapshot.run();
        }

        @Override
        public DataFolder folder() {
            return data;
        }

        @Override
        public Map<String, String> variables() {
            Map<String, String> variables = new HashMap<>(urls.variables());
            variables.put(BackupEncryption.KEY, KEY);
            return variables;
        }

        @Override
        public Set<String> sharedSecretNames() {
            return Set.of(BackupEncryption.KEY);
        }

        @Override
        public Optional<String> storedRegion() {
            return Optional.empty();
        }

        @Override
        public NodeSettings settings() {
            return new MemoryNodeSettings();
        }

        @Override
        public DriveAccess drives() {
            return TestDrives.ON_OWN_DISKS;
        }

        @Override
        public CatalogueSchemas schemas() {
            return new CatalogueSchemas(Schema.GLOBAL, Schema.REGIONAL);
        }

        @Override
        public void adoptSettings(String saved, Optional<String> region) {}

        @Override
        public CatalogueTakeover checkTakeover(Consumer<String> progress) {
            throw new AssertionError("external databases have no members");
        }
    }
}
