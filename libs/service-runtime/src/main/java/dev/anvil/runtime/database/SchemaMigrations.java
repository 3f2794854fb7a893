package dev.anvil.runtime.database;

import javax.sql.DataSource;

/** Creates the tables and functions of one database of the catalogue. */
public interface SchemaMigrations {
    /** A schema with this name marks a database into which a backup has been loaded only in part. */
    String UNFINISHED_RESTORE = "anvil_restore";

    /**
     * The key of an advisory lock that a backup shares while it reads the tables, and that a migration needs. Both poll
     * for it: a waiting statement has a snapshot, and a concurrent build of an index waits for all older snapshots.
     */
    String MIGRATION_LOCK = "hashtext('anvil_migration')";

    /** Migrates the database to this release. */
    void migrate(DataSource dataSource);

    /** Returns whether this is the checksum of this build's first migration. All releases have the same one. */
    boolean isOwnBaseline(int checksum);

    /** Creates only the tables, as they were in this version. Returns false if this release does not know it. */
    boolean createTables(DataSource dataSource, String version);
}
