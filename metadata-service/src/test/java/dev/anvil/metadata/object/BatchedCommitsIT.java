package dev.anvil.metadata.object;

/** A commit in a batch behaves like a single one, although it waits for no lock. */
class BatchedCommitsIT extends CatalogueContract {
    BatchedCommitsIT() {
        super(CatalogueUnderTest.sqlInBatches());
    }
}
