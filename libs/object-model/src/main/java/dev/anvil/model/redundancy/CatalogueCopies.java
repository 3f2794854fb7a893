package dev.anvil.model.redundancy;

import java.util.List;

/** Where the catalogue exists: its servers with their standbys, and its last backup. */
public record CatalogueCopies(List<CatalogueServer> servers, LastBackup backup) {
    public CatalogueCopies {
        servers = List.copyOf(servers);
    }
}
