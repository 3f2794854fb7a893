package dev.anvil.metadata.object;

/** {@code commit_objects} has other statements for batches than for single commits. */
class BatchedCommitsIT extends CatalogueContract {
    BatchedCommitsIT() {
        super(CatalogueUnderTest.sqlInBatches());
    }
}
