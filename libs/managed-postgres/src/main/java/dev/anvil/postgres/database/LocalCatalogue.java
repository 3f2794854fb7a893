package dev.anvil.postgres.database;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.Roster;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.NodeSettings;
import dev.anvil.postgres.drive.CatalogueRecovery;
import dev.anvil.postgres.drive.RestoreMarker;
import dev.anvil.postgres.member.MemberFolder;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.runtime.setting.PostgresUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** The files of the included PostgreSQL in a data folder. No method needs a running server. */
public record LocalCatalogue(DataFolder folder) {
    public boolean exists() {
        return EmbeddedPostgres.hasDatabases(folder.postgres());
    }

    /** Returns whether only an election may make this data a primary. */
    public boolean isCopyOfMember() {
        return !Files.notExists(new PostgresFolder(folder.postgres()).memberMark());
    }

    /** Returns whether the node is known to use a catalogue of which it is not the single member. */
    public boolean isShared() throws IOException {
        return new MemberFolder(folder)
                .read()
                .filter(saved -> !saved.isSingle())
                .isPresent();
    }

    /** Returns the last roster that this node knew. */
    public Optional<Roster> roster() throws IOException {
        return new MemberFolder(folder).read().map(MemberFolder.Saved::roster);
    }

    /** Returns whether the URLs have the address of the server in this folder, whatever their password is. */
    public boolean hasAddress(DatabaseUrls urls) throws IOException {
        return EmbeddedPostgres.isOwn(
                folder.postgres(), PostgresUrl.parse("URL", urls.global()).password(), urls);
    }

    /** On a full disk, gives up the reserve, so that the start of the instance can write its files. */
    public void makeRoomForStart() throws IOException {
        EmbeddedPostgres.makeRoomForStart(folder.postgres());
    }

    /** Lets the next start replace the copies on the drives. Returns the file whose deletion takes this back. */
    public Path discardCopies(DriveAccess drives, Consumer<String> progress) throws IOException {
        RestoreMarker.writeWithoutWitnesses(folder, drives, progress);
        return RestoreMarker.file(folder);
    }

    /** Lets a recovery create all tables and functions anew, and take only the rows from the drives. */
    public static CatalogueRecovery.RowCopier rowCopier(CatalogueSchemas schemas) {
        return (source, target) -> {
            DatabaseDump.copy(source.global(), schemas.global(), target.global());
            DatabaseDump.copy(source.regional(), schemas.regional(), target.regional());
        };
    }

    /** A second, empty catalogue would contain none of the objects. */
    public void requireNoOtherDatabases(NodeSettings settings) {
        if (settings.hasExternalDatabases()) {
            throw new CommandFailure(folder.databases() + " is missing, but the databases of this node are on another"
                    + " server: restore the file, or set GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL");
        }
        if (settings.hasJoined() && !settings.knowsMembers()) {
            throw new CommandFailure("this node has joined a cluster, so the role metadata needs the databases of that"
                    + " cluster: copy databases.env of another node to " + folder
                    + ", or give --roles without metadata");
        }
    }
}
