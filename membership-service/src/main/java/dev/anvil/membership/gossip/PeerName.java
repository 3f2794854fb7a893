package dev.anvil.membership.gossip;

/** The text of a peer's id in libp2p, which is derived from its key. */
public record PeerName(String value) implements Comparable<PeerName> {
    private static final int MAX_CHARACTERS = 64;

    public PeerName {
        if (value.isEmpty() || value.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException("a peer id has 1 to " + MAX_CHARACTERS + " characters");
        }
    }

    @Override
    public int compareTo(PeerName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
