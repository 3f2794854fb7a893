package dev.anvil.testcontainers;

import io.awspring.cloud.autoconfigure.core.AwsConnectionDetails;
import java.net.URI;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;

/** Connects the clients of Spring Cloud AWS with a container that is annotated with {@code @ServiceConnection}. */
class AnvilConnectionDetailsFactory extends ContainerConnectionDetailsFactory<AnvilContainer, AwsConnectionDetails> {
    @Override
    protected AwsConnectionDetails getContainerConnectionDetails(ContainerConnectionSource<AnvilContainer> source) {
        return new Details(source);
    }

    private static final class Details extends ContainerConnectionDetails<AnvilContainer>
            implements AwsConnectionDetails {
        Details(ContainerConnectionSource<AnvilContainer> source) {
            super(source);
        }

        @Override
        public URI getEndpoint() {
            return URI.create(getContainer().getS3URL());
        }

        @Override
        public String getRegion() {
            return getContainer().getRegion();
        }

        @Override
        public String getAccessKey() {
            return getContainer().getUserName();
        }

        @Override
        public String getSecretKey() {
            return getContainer().getPassword();
        }
    }
}
