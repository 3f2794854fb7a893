package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.postgres.database.DatabaseDump;
import dev.anvil.postgres.database.PostgresSession;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The file that tells where the extents of blobs are in the packs of a place, for all its backups. The tables of the
 * catalogue are a working copy of it. Both methods use a session of their own, which an error can leave unusable.
 *
 * <pre>
 *   encrypted and compressed: succession, generation, rows of backups, rows of packs, rows of extents
 * </pre>
 */
record IndexFile(BackupPlace place, BackupEncryption encryption, String regionalUrl) {
    /** The tables whose rows are in this file instead of the dump. */
    static final Set<String> TABLES = Set.of("public.backup_place", "public.pack", "public.packed_extent");

    private static final int BUFFER_BYTES = 1 << 16;
    private static final String BACKUP_COLUMNS =
            "name, generation, started, tested, has_objects, uncopied_blobs, locked_until";
    private static final String PACK_COLUMNS = "pack_id, key, bytes, version, checked, locked_until";
    private static final String EXTENT_COLUMNS = "blob_id, number, pack_id, position, length, since, until, damaged";

    /** Writes the file, and reads it back. */
    void write(int placeId, String path) throws IOException, SQLException, InterruptedException {
        try (PostgresSession session = PostgresSession.open(regionalUrl)) {
            session.execute("begin isolation level repeatable read read only");
            String here = " where place_id = " + placeId;
            long succession = session.number("select succession from catalogue");
            long generation = session.number("select generation from backup_place" + here);
            BackupPlace.StoredFile written = place.write(
                    path,
                    session.number("select pg_table_size('packed_extent')"),
                    file -> encryption.encrypt(path, file, plain -> {
                        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
                                DataOutputStream out = new DataOutputStream(new BufferedOutputStream(
                                        new DeflaterOutputStream(plain, deflater, BUFFER_BYTES), BUFFER_BYTES))) {
                            out.writeLong(succession);
                            out.writeLong(generation);
                            DatabaseDump.writeRows(
                                    session,
                                    "select " + BACKUP_COLUMNS
                                            + " from backup where generation is not null"
                                            + " and place = (select address from backup_place" + here + ")",
                                    out);
                            DatabaseDump.writeRows(
                                    session, "select " + PACK_COLUMNS + " from pack" + here + " and bytes > 0", out);
                            DatabaseDump.writeRows(
                                    session, "select " + EXTENT_COLUMNS + " from packed_extent" + here, out);
                        }
                    }));
            session.execute("commit");
            encryption.decrypt(path, place.read(written)).transferTo(OutputStream.nullOutputStream());
        }
    }

    boolean isIntact(PlaceFiles.Index index) throws IOException {
        return encryption.isIntact(index.file().path(), place.read(index.file()));
    }

    /**
     * Replaces the working copy and the rows of the backups in this place, in one transaction. The caller then compares
     * the packs with the place.
     *
     * @param present the backups whose files exist
     * @param required nothing is changed unless the index covers this backup
     * @return whether it was loaded
     */
    boolean load(PlaceFiles.Index index, Set<BackupName> present, Optional<BackupName> required)
            throws IOException, SQLException, InterruptedException {
        try (PostgresSession session = PostgresSession.open(regionalUrl);
                InputStream plain = encryption.decrypt(index.file().path(), place.read(index.file()));
                DataInputStream in =
                        new DataInputStream(new BufferedInputStream(new InflaterInputStream(plain), BUFFER_BYTES))) {
            long succession = in.readLong();
            long generation = in.readLong();
            session.execute(
                    "begin; create temporary table listed as select " + BACKUP_COLUMNS + " from backup limit 0");
            long _ = DatabaseDump.loadRows(in, "listed", "", session);
            session.update("delete from listed where name <> all (?)", (Object)
                    present.stream().map(BackupName::value).toArray(String[]::new));
            if (required.isPresent()
                    && !session.column("select name from listed")
                            .contains(required.get().value())) {
                return false;
            }
            int placeId = PackIndex.register(session, place.address());
            session.update(
                    "update backup_place set succession = ?, generation = greatest(generation, ?) where place_id = ?",
                    succession,
                    generation,
                    placeId);
            adoptBackups(session);
            session.update("delete from packed_extent where place_id = ?", placeId);
            session.update("delete from pack where place_id = ?", placeId);
            long _ = DatabaseDump.loadRows(in, "pack (place_id, " + PACK_COLUMNS + ")", placeId + "\t", session);
            long _ = DatabaseDump.loadRows(
                    in, "packed_extent (place_id, " + EXTENT_COLUMNS + ")", placeId + "\t", session);
            plain.transferTo(OutputStream.nullOutputStream());
            session.execute("analyze pack, packed_extent");
            // The catalogue may be older than the index.
            PackIndex.revive(session, placeId);
            session.execute("commit");
            return true;
        }
    }

    /** Backups that were known under another address now belong to this one. */
    private void adoptBackups(PostgresSession session) throws SQLException {
        session.update(
                "delete from backup where place = ? and generation is not null and name not in (select name from listed)",
                place.address());
        session.update("""
                insert into backup (place, finished, newest_blob, %1$s)
                select ?, started, '00000000-0000-0000-0000-000000000000', %1$s from listed order by generation
                on conflict (name) do update set
                    place = excluded.place, finished = coalesce(backup.finished, excluded.finished),
                    newest_blob = excluded.newest_blob, generation = excluded.generation, losses = '{}',
                    tested = backup.tested or excluded.tested,
                    uncopied_blobs = excluded.uncopied_blobs, locked_until = excluded.locked_until""".formatted(BACKUP_COLUMNS), place.address());
    }
}
