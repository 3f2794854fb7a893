package dev.anvil.membership.gossip;

/**
 * The report of a peer that another one is suspect or down.
 *
 * @param incarnation the reported incarnation; a higher one refutes the report
 */
public record FailureReport(PeerName peer, long incarnation, boolean down) {}
