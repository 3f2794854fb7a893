package dev.anvil.gateway.grpc;

import java.time.Duration;

/** Invites another machine into the cluster. Only {@code anvil up} has such a bean, if its operator has allowed it. */
@FunctionalInterface
public interface NodeInviter {
    /**
     * Returns the command for the other machine.
     *
     * @param actor appears in the audit log when the machine joins
     */
    String invite(String actor, Duration validity);
}
