package dev.anvil.metadata.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.testkit.SeededTest;
import java.util.Random;

class SqlCatalogueIT extends CatalogueContract {
    private static final int STEPS = 200;

    SqlCatalogueIT() {
        super(CatalogueUnderTest.sql());
    }

    @SeededTest
    void randomCallsHaveTheSameResultsInMemory(long seed) {
        for (Versioning versioning : Versioning.values()) {
            long choices = 3 * seed + versioning.ordinal();
            RandomCalls real = new RandomCalls(catalogue, versioning, new Random(choices));
            RandomCalls fake = new RandomCalls(CatalogueUnderTest.memory(), versioning, new Random(choices));
            for (int step = 0; step < STEPS; step++) {
                assertThat(real.next())
                        .as("step %d, beginning with %s", step, versioning)
                        .isEqualTo(fake.next());
            }
        }
    }
}
