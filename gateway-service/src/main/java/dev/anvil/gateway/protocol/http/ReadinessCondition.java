package dev.anvil.gateway.protocol.http;

import java.util.Optional;

/** A condition for serving requests. It is evaluated often, so it must return immediately. */
@FunctionalInterface
public interface ReadinessCondition {
    /** Describes the problem, or returns empty. */
    Optional<String> problem();

    /** Describes why nothing can be added although reads and deletions are served, or returns empty. */
    default Optional<String> writeProblem() {
        return Optional.empty();
    }
}
