package dev.anvil.failover;

/**
 * What the view of the cluster says about a node with drives. Other nodes do not become members.
 *
 * @param retiring whether the operator drains the node, or has removed it
 * @param drained whether the operator drains it, which permits fewer members if no successor exists
 */
public record MemberMachine(String zone, boolean retiring, boolean drained) {}
