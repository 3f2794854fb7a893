package dev.anvil.model.redundancy;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server with databases of the catalogue, and the copies of it that Anvil can see.
 *
 * @param databases {@code regional}, {@code global}, or both
 * @param host the name of the node that runs the included server, or the address of an external one
 * @param folder empty for an external server
 * @param freeBytes the free space of its file system; null for an external server
 * @param quorum the number of standbys for which a commit waits
 * @param wantedStandbys the number of synchronous standbys that it should have
 */
public record CatalogueServer(
        List<String> databases,
        String host,
        String folder,
        long sizeBytes,
        @Nullable Long freeBytes,
        int quorum,
        int wantedStandbys,
        List<Standby> standbys) {
    /**
     * A copy of the server.
     *
     * @param folder empty for the standby of an external server
     * @param lagBytes how much of the log it has not applied yet; null if that is not known
     * @param sameMachine whether it is known to run on the machine of the primary
     */
    public record Standby(
            String name,
            String folder,
            State state,
            @Nullable Long lagBytes,
            boolean sameMachine) {
        /** Whether a standby confirms commits, and why not. */
        public enum State {
            SYNCHRONOUS,
            /** It is connected and named as synchronous, but the database user may not read its state. */
            CONNECTED,
            ASYNCHRONOUS,
            /** It is being created, or it is catching up. */
            BEHIND,
            /** It is not connected, or its drive has failed. */
            FAILED;

            @Override
            public String toString() {
                return name().toLowerCase(Locale.ROOT);
            }
        }

        public boolean confirmsCommits() {
            return state == State.SYNCHRONOUS || state == State.CONNECTED;
        }

        public String place() {
            return folder.isEmpty() ? name : folder;
        }
    }

    public CatalogueServer {
        databases = List.copyOf(databases);
        standbys = List.copyOf(standbys);
    }

    public boolean isExternal() {
        return folder.isEmpty();
    }

    public String place() {
        return isExternal() ? "PostgreSQL at " + host : folder + " on " + host;
    }

    public int synchronousStandbys() {
        return (int) standbys.stream().filter(Standby::confirmsCommits).count();
    }

    /** Returns how many of the synchronous standbys are known only by their names, and may be far behind. */
    public int unverifiedStandbys() {
        return (int) standbys.stream()
                .filter(standby -> standby.state() == Standby.State.CONNECTED)
                .count();
    }

    public int missingStandbys() {
        return Math.max(0, wantedStandbys - synchronousStandbys());
    }

    /** Describes the number of standbys, as in {@code 2 of 3 synchronous copies}. */
    public String copies() {
        int present = synchronousStandbys();
        if (present == 0 && isExternal()) {
            return "no visible synchronous copy";
        }
        int all = Math.max(present, wantedStandbys);
        String kind = unverifiedStandbys() > 0 ? " unverified " : " synchronous ";
        return all == 0
                ? "no copy"
                : (present < all ? present + " of " : "") + all + kind + (all == 1 ? "copy" : "copies");
    }

    public CatalogueServer withStandbys(List<Standby> others) {
        return new CatalogueServer(databases, host, folder, sizeBytes, freeBytes, quorum, wantedStandbys, others);
    }
}
