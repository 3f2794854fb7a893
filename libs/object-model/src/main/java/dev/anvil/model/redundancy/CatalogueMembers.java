package dev.anvil.model.redundancy;

import dev.anvil.model.redundancy.CatalogueServer.Standby;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What the removal of a node must know about the members of the catalogue. An external server has none.
 *
 * @param addresses of the members, including one that is being replaced
 * @param working the addresses of the primary, and of the members that confirm its commits
 * @param replacement describes the replacement of a member, if one is under way
 */
public record CatalogueMembers(Set<String> addresses, Set<String> working, Optional<String> replacement) {
    private static final int MAJORITY = 2;

    public static CatalogueMembers of(List<CatalogueServer> servers) {
        Set<String> addresses = new HashSet<>();
        Set<String> working = new HashSet<>();
        Optional<String> replacement = Optional.empty();
        for (CatalogueServer server :
                servers.stream().filter(any -> !any.address().isEmpty()).toList()) {
            addresses.add(server.address());
            working.add(server.address());
            for (Standby standby : server.members()) {
                String address = Objects.requireNonNull(standby.member()).address();
                if (!standby.hasRole(Standby.Role.LEARNER)) {
                    addresses.add(address);
                }
                if (!standby.hasRole(Standby.Role.VOTER)) {
                    replacement = Optional.of(standby.location() + ": " + standby.note());
                } else if (standby.confirmsCommits()) {
                    working.add(address);
                }
            }
            if (server.hasFailover() && server.members().size() != MAJORITY && replacement.isEmpty()) {
                replacement = Optional.of("the primary hands over");
            }
        }
        return new CatalogueMembers(Set.copyOf(addresses), Set.copyOf(working), replacement);
    }

    /**
     * Returns why the node at this address must not be removed.
     *
     * @param staying the addresses of the other nodes that run and were not removed; one may have taken over this one
     */
    public Optional<String> obstacleToRemoval(String address, Set<String> staying, boolean acceptLoss) {
        if (!addresses.contains(address) || staying.contains(address)) {
            return Optional.empty();
        }
        if (addresses.size() == 1) {
            return Optional.of("it has the only catalogue: drain it with --wait, so that another node takes it over");
        }
        if (working.stream().filter(staying::contains).count() < MAJORITY) {
            return Optional.of("it is a member of the catalogue, and fewer than two working members would remain, so"
                    + " every request would fail: first add a node, or bring back the missing member");
        }
        return acceptLoss
                ? Optional.empty()
                : Optional.of("it is a member of the catalogue: drain it with --wait, so that the other nodes take"
                        + " over, or accept the loss; the cluster then survives no further failure until a node joins");
    }
}
