package dev.anvil.postgres.member.rpc;

import dev.anvil.postgres.DatabaseUrls;
import java.io.IOException;

/** Another node has answered that the databases of the cluster have a server of their own. */
public final class CatalogueMovedException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient DatabaseUrls urls;

    CatalogueMovedException(String node, DatabaseUrls urls) {
        super("the node at " + node + " has moved the databases to another server, which `anvil up` uses too");
        this.urls = urls;
    }

    public DatabaseUrls urls() {
        return urls;
    }
}
