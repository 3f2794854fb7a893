package dev.anvil.membership.gossip;

import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeIntent;
import java.time.Instant;
import java.util.List;

/**
 * The periodic message of a peer to all others.
 *
 * @param addresses the addresses of its cluster socket
 * @param publicAddress the address at which its node serves clients; empty if it announces none
 * @param createdAt the creation time by the sender's clock
 * @param instance a random number for each start, which distinguishes two processes with the same key
 * @param incarnation increases with each start and each refutation
 * @param sequence increases with each heartbeat of an instance
 * @param services the services that are registered with the sender
 * @param failureReports the peers that the sender considers suspect or down
 * @param intents the operators' requests for nodes that the sender knows
 * @param lost the lost nodes that the sender knows
 * @param intervalFactor how many times less often than in a small cluster the sender publishes
 */
public record PeerHeartbeat(
        PeerName peer,
        List<String> addresses,
        String publicAddress,
        Instant createdAt,
        long instance,
        long incarnation,
        long sequence,
        SelfReportedStatus status,
        List<NodeEntry> services,
        List<FailureReport> failureReports,
        List<NodeIntent> intents,
        List<NodeEntry> lost,
        int intervalFactor) {
    static final int MAX_ADDRESSES = 16;
    static final int MAX_SERVICES = 10_000;
    static final int MAX_FAILURE_REPORTS = 256;

    private static final int MAX_INTENTS = 1_000;
    private static final int MAX_ADDRESS_CHARACTERS = 255;

    public PeerHeartbeat {
        addresses = List.copyOf(addresses);
        services = List.copyOf(services);
        failureReports = List.copyOf(failureReports);
        intents = List.copyOf(intents);
        lost = List.copyOf(lost);
        if (intervalFactor < 1 || intervalFactor > FailureDetector.MAX_PEERS) {
            throw new IllegalArgumentException("a heartbeat cannot have the interval factor " + intervalFactor);
        }
        if (intents.size() > MAX_INTENTS || lost.size() > MAX_INTENTS) {
            throw new IllegalArgumentException(
                    "a heartbeat has at most " + MAX_INTENTS + " node states and lost nodes");
        }
        if (addresses.size() > MAX_ADDRESSES
                || services.size() > MAX_SERVICES
                || failureReports.size() > MAX_FAILURE_REPORTS) {
            throw new IllegalArgumentException("a heartbeat has at most " + MAX_ADDRESSES + " addresses, "
                    + MAX_SERVICES + " services and " + MAX_FAILURE_REPORTS + " failure reports");
        }
        if (publicAddress.length() > MAX_ADDRESS_CHARACTERS
                || addresses.stream().anyMatch(address -> address.length() > MAX_ADDRESS_CHARACTERS)) {
            throw new IllegalArgumentException("an address has at most " + MAX_ADDRESS_CHARACTERS + " characters");
        }
    }

    public PeerHeartbeat with(List<NodeIntent> currentIntents, List<NodeEntry> lostNodes) {
        return new PeerHeartbeat(
                peer,
                addresses,
                publicAddress,
                createdAt,
                instance,
                incarnation,
                sequence,
                status,
                services,
                failureReports,
                currentIntents,
                lostNodes,
                intervalFactor);
    }
}
