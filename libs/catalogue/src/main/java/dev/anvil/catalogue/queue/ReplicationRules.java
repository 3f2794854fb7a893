package dev.anvil.catalogue.queue;

import java.util.List;

/**
 * The replications that a tenant has chosen for a bucket with PutBucketReplication.
 *
 * @param role is returned to clients, and has no effect
 */
public record ReplicationRules(String role, List<Rule> rules) {
    public static final ReplicationRules NONE = new ReplicationRules("", List.of());

    /**
     * Selects keys for a target.
     *
     * @param target the name of a target of the bucket's tenant
     * @param priority of several rules for a key and a target, the one with the highest number decides
     * @param xml the element as it is returned to clients
     */
    public record Rule(
            String target, boolean enabled, int priority, String prefix, boolean deleteMarkers, String xml) {}

    public ReplicationRules {
        rules = List.copyOf(rules);
    }
}
