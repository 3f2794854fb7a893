package dev.anvil.gateway.background.redundancy;

import dev.anvil.model.redundancy.CatalogueCopies;

/** Tells which copies of the catalogue exist now. */
@FunctionalInterface
public interface CatalogueCopiesSource {
    /** Throws a {@link dev.anvil.runtime.failure.ServiceFailure} if a database does not answer. */
    CatalogueCopies current();
}
