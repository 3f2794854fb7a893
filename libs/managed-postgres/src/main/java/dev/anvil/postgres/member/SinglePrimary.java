package dev.anvil.postgres.member;

import dev.anvil.postgres.server.LocalServer;
import java.io.IOException;

/** The server of a cluster with fewer than three nodes, which has its standbys on the drives. */
public interface SinglePrimary {
    LocalServer address();

    /** Stops the server and its standbys for good, and tells the drives that their copies are no longer current. */
    void retire() throws IOException, InterruptedException;
}
