package dev.anvil.model.redundancy;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server with databases of the catalogue, and the copies of it that Anvil can see.
 *
 * @param databases {@code regional}, {@code global}, or both
 * @param host the name of the node that runs the included server, or the address of an external one
 * @param address at which other nodes reach the node of the primary; empty unless that is in a network
 * @param folder empty for an external server
 * @param freeBytes the free space of its file system; null for an external server
 * @param quorum the number of standbys for which a commit waits
 * @param wantedStandbys the number of synchronous standbys that it should have
 * @param primaryProblem why an elected primary is not ready for the loss or the restart of a member, or empty
 */
public record CatalogueServer(
        List<String> databases,
        String host,
        String address,
        String folder,
        long sizeBytes,
        @Nullable Long freeBytes,
        int quorum,
        int wantedStandbys,
        List<Standby> standbys,
        String primaryProblem) {
    /**
     * A copy of the server.
     *
     * @param folder empty unless it is on a drive
     * @param lagBytes how much of the log it has not applied yet; null if that is not known
     * @param sameMachine whether it is known to run on the machine of the primary
     * @param member null unless another node runs it, whose name it then has
     * @param progress what a copy on a drive does before it connects to the primary, or empty
     */
    public record Standby(
            String name,
            String folder,
            State state,
            @Nullable Long lagBytes,
            boolean sameMachine,
            @Nullable Member member,
            String progress) {
        /**
         * The node of a standby.
         *
         * @param failure why it cannot do its part, or empty
         * @param clockDifferenceSeconds between it and the primary; exact to a few seconds, and 0 if it is not known
         */
        public record Member(String address, Role role, String failure, long clockDifferenceSeconds) {}

        /** The part of a node in the election of the primary. */
        public enum Role {
            VOTER,
            /** It copies the catalogue in order to replace a member. */
            LEARNER,
            /** It no longer receives the log, but an election needs it until its replacement is complete. */
            LEAVING
        }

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

        public Standby(String name, String folder, State state, @Nullable Long lagBytes, boolean sameMachine) {
            this(name, folder, state, lagBytes, sameMachine, null);
        }

        public Standby(
                String name,
                String folder,
                State state,
                @Nullable Long lagBytes,
                boolean sameMachine,
                @Nullable Member member) {
            this(name, folder, state, lagBytes, sameMachine, member, "");
        }

        public boolean confirmsCommits() {
            return state == State.SYNCHRONOUS || state == State.CONNECTED;
        }

        public String location() {
            if (member != null) {
                return name + " (" + member.address() + ")";
            }
            return folder.isEmpty() ? name : folder;
        }

        public boolean hasRole(Role role) {
            return member != null && member.role() == role;
        }

        /** Returns what its state does not tell, or an empty text. */
        public String note() {
            if (member == null) {
                return progress;
            }
            if (!member.failure().isEmpty()) {
                return member.failure();
            }
            return switch (member.role()) {
                case VOTER -> "";
                case LEARNER -> "it is becoming a member";
                case LEAVING -> "it is being replaced";
            };
        }

        private boolean canTakeOver() {
            return member != null
                    && member.role() == Role.VOTER
                    && member.failure().isEmpty()
                    && confirmsCommits();
        }
    }

    public CatalogueServer {
        databases = List.copyOf(databases);
        standbys = List.copyOf(standbys);
    }

    /** Describes a server whose primary is not elected by the nodes. */
    public CatalogueServer(
            List<String> databases,
            String host,
            String folder,
            long sizeBytes,
            @Nullable Long freeBytes,
            int quorum,
            int wantedStandbys,
            List<Standby> standbys) {
        this(databases, host, "", folder, sizeBytes, freeBytes, quorum, wantedStandbys, standbys, "");
    }

    public boolean hasFailover() {
        return !address.isEmpty() && !members().isEmpty();
    }

    /** Returns the standbys that other nodes run, including learners. */
    public List<Standby> members() {
        return standbys.stream().filter(standby -> standby.member() != null).toList();
    }

    /** Returns the members that an election would need, but that are not known to be ready for it. */
    public List<Standby> unreadyMembers() {
        return members().stream()
                .filter(standby -> !standby.hasRole(Standby.Role.LEARNER) && !standby.canTakeOver())
                .toList();
    }

    /**
     * Returns whether the other members can elect a primary and commit, whichever one is lost. An election needs all
     * members but one, also while there are four, and the winner needs a standby.
     */
    public boolean survivesLossOfANode() {
        return primaryProblem.isEmpty()
                && unreadyMembers().isEmpty()
                && standbys.stream().filter(Standby::canTakeOver).count() > 1;
    }

    /** Returns the largest difference between the clock of the primary and that of a member. */
    public long clockDifferenceSeconds() {
        return standbys.stream()
                .mapToLong(standby ->
                        standby.member() == null ? 0 : standby.member().clockDifferenceSeconds())
                .max()
                .orElse(0);
    }

    public boolean isExternal() {
        return folder.isEmpty();
    }

    public String location() {
        if (hasFailover()) {
            return folder + " on the primary " + host + " (" + address + ")";
        }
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
        return new CatalogueServer(
                databases, host, address, folder, sizeBytes, freeBytes, quorum, wantedStandbys, others, primaryProblem);
    }
}
