package dev.anvil.model.finding;

import java.util.List;

/**
 * Findings that only this process knows, such as the expiry of its certificate. A gateway asks its beans of this type
 * several times a minute, and shares the answers with the other gateways. A source answers from memory.
 */
@FunctionalInterface
public interface FindingSource {
    List<Finding> findings();
}
