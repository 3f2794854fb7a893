package dev.anvil.postgres;

import java.io.IOException;
import java.util.List;

/** The facts about its databases that a node stores outside the folder {@code postgres}, which may be lost. */
public interface NodeSettings {
    /** Returns whether the node has joined a cluster, instead of creating one. */
    boolean hasJoined();

    boolean knowsMembers();

    /** Stores the addresses of the other members of the catalogue, which are the seeds of the next start. */
    void rememberMembers(List<String> addresses) throws IOException;

    boolean hasExternalDatabases();

    /** Stores that the databases have moved, so that the loss of {@code databases.env} is noticed. */
    void rememberExternalDatabases() throws IOException;
}
