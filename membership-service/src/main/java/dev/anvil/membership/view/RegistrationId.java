package dev.anvil.membership.view;

/**
 * Identifies the stream on which a node announces itself. Later streams have higher numbers; the latest one of a node
 * counts.
 */
record RegistrationId(long value) {
    boolean isOlderThan(RegistrationId other) {
        return value < other.value;
    }
}
