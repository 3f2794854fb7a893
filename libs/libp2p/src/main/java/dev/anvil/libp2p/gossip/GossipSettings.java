package dev.anvil.libp2p.gossip;

/**
 * Settings of gossipsub.
 *
 * @param openToAll whether every peer takes part; otherwise only those that are {@linkplain Gossip#admit admitted}
 */
public record GossipSettings(GossipLimits limits, boolean openToAll) {
    public static final GossipSettings DEFAULT = new GossipSettings(GossipLimits.DEFAULT, true);

    public GossipSettings byAdmissionOnly() {
        return new GossipSettings(limits, false);
    }
}
