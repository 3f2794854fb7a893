package dev.anvil.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;

import io.awspring.cloud.autoconfigure.core.AwsConnectionDetails;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetailsFactory;
import org.springframework.core.io.support.SpringFactoriesLoader;

class AnvilContainerTest {
    @Test
    void eachContainerHasItsOwnSecret() {
        assertThat(new AnvilContainer("anvil").getPassword()).isNotEqualTo(new AnvilContainer("anvil").getPassword());
    }

    @Test
    void containerGetsTheCredentialsAndBuckets() {
        try (AnvilContainer container = new StartedContainer()
                .withUserName("me")
                .withPassword("a-long-secret")
                .withBuckets("photos", "videos")) {
            container.configure();

            assertThat(container.getCommandParts()).containsExactly("up", "--ephemeral");
            assertThat(container.getEnvMap())
                    .containsEntry("ANVIL_ADMIN_CLIENT_ID", "me")
                    .containsEntry("ANVIL_ADMIN_CLIENT_SECRET", "a-long-secret")
                    .containsEntry("ANVIL_BUCKETS", "photos,videos");
        }
    }

    @Test
    void endpointIsAnAddressSoThatClientsUsePathStyleRequests() {
        try (AnvilContainer container = new StartedContainer()) {
            assertThat(container.getS3URL()).isEqualTo("http://127.0.0.1:49000");
            assertThat(container.getConsoleURL()).isEqualTo("http://127.0.0.1:49001");
        }
    }

    @Test
    void springBootFindsTheConnectionDetails() {
        List<?> factories = SpringFactoriesLoader.forDefaultResourceLocation().load(ConnectionDetailsFactory.class);

        assertThat(factories).anyMatch(AnvilConnectionDetailsFactory.class::isInstance);
        assertThat(AwsConnectionDetails.class).isInterface();
    }

    /** Behaves like a started container, without a container runtime. */
    private static final class StartedContainer extends AnvilContainer {
        StartedContainer() {
            super("localhost/anvil:0.1.0");
        }

        @Override
        public String getHost() {
            return "localhost";
        }

        @Override
        public Integer getMappedPort(int port) {
            return 40_000 + port;
        }
    }
}
