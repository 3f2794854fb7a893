package dev.anvil.gateway.admin;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Invites another machine into the cluster. Only {@code anvil up} has such a bean, if its operator has allowed it. */
@FunctionalInterface
public interface NodeInviter {
    /**
     * Returns the command for the other machine.
     *
     * @param actor appears in the audit log when the machine joins
     * @param stillPermitted whether the actor is still a super-administrator; the invitation is valid only as long
     */
    String invite(String actor, Duration validity, BooleanSupplier stillPermitted);
}
