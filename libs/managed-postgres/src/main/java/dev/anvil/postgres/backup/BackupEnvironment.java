package dev.anvil.postgres.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.NodeSettings;
import dev.anvil.postgres.member.CatalogueTakeover;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The installation whose backups are created and restored. Its instance may be stopped, and its folder empty. */
public interface BackupEnvironment {
    DataFolder folder();

    /** Returns the settings and secrets in effect. The keys among them are not wrapped by a vault. */
    Map<String, String> variables();

    /** Returns the names of the variables with the secrets that all nodes share. */
    Set<String> sharedSecretNames();

    /** Returns the region in {@code settings.env}. */
    Optional<String> storedRegion();

    NodeSettings settings();

    DriveAccess drives();

    CatalogueSchemas schemas();

    /** @throws dev.anvil.model.CommandFailure if the store does not run, or cannot be reached */
    DriveContents openDrives() throws IOException;

    /**
     * Gives a new store the settings that all nodes of its original have shared, unless it has its own.
     *
     * @param saved the text of the original's {@code settings.env}
     * @param region the only region of the catalogue, if it has just one
     */
    void adoptSettings(String saved, Optional<String> region) throws IOException;

    /** Fails if the catalogue may have a key by now that the variables lack. */
    void requireNoLaterKey() throws IOException;

    /** Calls {@link CatalogueTakeover#check} with the members and secrets that the folder has now. */
    CatalogueTakeover checkTakeover(Consumer<String> progress) throws IOException;
}
