package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.DatabaseDump;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The file of a backup. Within the encryption it has the manifest, and then the compressed dumps of the global and the
 * regional database. The manifest is not compressed, so that the size of the file reveals nothing about its secrets.
 */
record BackupFile(BackupPlace place, BackupName name, BackupEncryption encryption, BackupEnvironment environment) {
    private static final int BUFFER_BYTES = 1 << 16;

    /** @param databaseBytes the size of both databases on disk */
    record Manifest(UUID catalogue, long databaseBytes, SavedNodeFiles node) {}

    static BackupFile of(BackupEnvironment environment, BackupPlace place, BackupName name) {
        return new BackupFile(place, name, new BackupEncryption(environment.variables()), environment);
    }

    /** Both sessions have {@linkplain DatabaseDump#takeSnapshot taken a snapshot}. */
    void write(Manifest manifest, PostgresSession global, PostgresSession regional)
            throws IOException, SQLException, InterruptedException {
        var _ = place.write(
                name.file(),
                manifest.databaseBytes(),
                file -> encryption.encrypt(name.value(), file, plain -> {
                    DataOutputStream head = new DataOutputStream(plain);
                    head.writeUTF(manifest.catalogue().toString());
                    head.writeLong(manifest.databaseBytes());
                    manifest.node().writeTo(head);
                    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
                            DataOutputStream dumps = new DataOutputStream(new BufferedOutputStream(
                                    new DeflaterOutputStream(plain, deflater, BUFFER_BYTES), BUFFER_BYTES))) {
                        DatabaseDump.write(global, dumps);
                        DatabaseDump.write(regional, dumps, IndexFile.TABLES);
                    }
                }));
    }

    Manifest manifest() throws IOException {
        return readManifest(open());
    }

    /** The file is written once, so further versions come from an attack, and only an intact one is used. */
    private InputStream open() throws IOException {
        List<BackupPlace.StoredFile> versions = PlaceFiles.of(place).backups().get(name);
        if (versions == null) {
            throw new CommandFailure(place.address() + " has no backup " + name);
        }
        for (BackupPlace.StoredFile version : versions.reversed().subList(0, versions.size() - 1)) {
            if (encryption.isIntact(name.value(), place.read(version))) {
                return encryption.decrypt(name.value(), place.read(version));
            }
        }
        return encryption.decrypt(name.value(), place.read(versions.getFirst()));
    }

    private static Manifest readManifest(InputStream plain) throws IOException {
        DataInputStream head = new DataInputStream(plain);
        return new Manifest(UUID.fromString(head.readUTF()), head.readLong(), SavedNodeFiles.readFrom(head));
    }

    /**
     * Fills two empty databases, also with the index of the place. The catalogue then deletes no shards until an
     * operator allows it.
     */
    void restoreInto(DatabaseUrls target, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        try (InputStream plain = open()) {
            Manifest _ = readManifest(plain);
            try (DataInputStream dumps =
                    new DataInputStream(new BufferedInputStream(new InflaterInputStream(plain), BUFFER_BYTES))) {
                DatabaseDump.load(dumps, environment.schemas().global(), target.global());
                DatabaseDump.load(dumps, environment.schemas().regional(), target.regional());
                plain.transferTo(OutputStream.nullOutputStream());
            }
        }
        try (BackupRows rows = BackupRows.open(target)) {
            PlaceFiles files = PlaceFiles.of(place);
            boolean hasContents = files.hasIndex(name);
            rows.markRestored(name, hasContents);
            if (!files.indexesOf(rows.catalogue()).isEmpty()) {
                ContentBackup contents = new ContentBackup(environment, target, rows, place, progress);
                if (!contents.load(files, Optional.of(name).filter(_ -> hasContents)) && hasContents) {
                    throw new CommandFailure(
                            "no index that covers the backup " + name + " can be read: use another backup");
                }
                contents.compareWithPlace();
                if (hasContents) {
                    rows.requireIndexCovers(name);
                    BackupInfo.warning(
                                    name.value(),
                                    Optional.of(new BackupInfo.Recorded(rows.catalogue(), rows.newestFirst())))
                            .ifPresent(warning -> progress.accept("WARNING  " + warning));
                }
            }
        }
    }

    /**
     * Restores the backup into a temporary server in the folder. If that could fill the disk, or the server does not
     * start, it says so, only checks that the file is intact, and returns false.
     */
    boolean test(DataFolder folder, Consumer<String> progress) throws IOException, SQLException, InterruptedException {
        long databaseBytes = manifest().databaseBytes();
        try (ScratchPostgres server = new ScratchPostgres(folder)) {
            DatabaseUrls empty;
            try {
                empty = server.startEmpty(databaseBytes);
            } catch (IOException | InvalidSettingException e) {
                requireIntact(FailureMessage.of(e), progress);
                return false;
            }
            restoreInto(empty, progress);
            return true;
        }
    }

    private void requireIntact(String whyUntested, Consumer<String> progress) throws IOException {
        progress.accept("it cannot be tested by a restore: " + whyUntested);
        requireIntact();
    }

    void requireIntact() throws IOException {
        open().transferTo(OutputStream.nullOutputStream());
    }
}
