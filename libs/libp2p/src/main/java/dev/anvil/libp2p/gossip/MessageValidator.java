package dev.anvil.libp2p.gossip;

/**
 * Validates the messages of a topic before they are delivered or forwarded. Runs on the router's thread, so it must be
 * fast.
 */
@FunctionalInterface
public interface MessageValidator {
    MessageValidator ACCEPT_ALL = _ -> ValidationResult.ACCEPT;

    ValidationResult validate(GossipMessage message);
}
