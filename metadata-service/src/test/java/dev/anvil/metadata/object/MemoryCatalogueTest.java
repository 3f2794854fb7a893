package dev.anvil.metadata.object;

class MemoryCatalogueTest extends CatalogueContract {
    MemoryCatalogueTest() {
        super(CatalogueUnderTest.memory());
    }
}
