package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The benchmark writes rows past the services, so its script has to follow the schema. */
@Timeout(300)
@RunsIn(Level.DATABASES)
class GeneratedCatalogueIT {
    @Test
    void clientsCanUseGeneratedObjects(@TempDir Path folder) {
        try (Instance anvil = Instance.up(folder, Map.of("ANVIL_REBALANCE_EVERY", "0"));
                S3Client s3 = anvil.client()) {
            new Tool(folder, Map.of())
                    .run(Checkout.anvil(), "bench", "size", "--objects=10000", "--fill=" + folder)
                    .succeeded();

            assertThat(s3.getObjectAsBytes(b -> b.bucket("one-key").key("state.json"))
                            .asByteArray())
                    .hasSize(1 << 20);
            assertThat(s3.listObjectVersions(b -> b.bucket("one-key").prefix("state"))
                            .versions())
                    .hasSize(500);
            assertThat(s3.listObjectsV2(b -> b.bucket("markers")).contents())
                    .extracting(S3Object::key)
                    .containsExactly("template-markers");
            assertThat(anvil.anvil("undo", "photos", "--by=editor", "--yes")
                            .succeeded()
                            .output())
                    .contains(" 150 ");
        }
    }
}
