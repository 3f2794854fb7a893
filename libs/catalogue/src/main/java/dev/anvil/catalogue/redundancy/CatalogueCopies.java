package dev.anvil.catalogue.redundancy;

import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.LastBackup;
import java.util.List;

/** Where the catalogue exists: its servers with their standbys, and its last backup. */
public record CatalogueCopies(List<CatalogueServer> servers, LastBackup backup) {
    public CatalogueCopies {
        servers = List.copyOf(servers);
    }
}
