package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.CopiesDescription;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.CheckDatabasesResponse;
import dev.anvil.metadata.v1.DescribeCopiesRequest;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class UnaryGrpcServiceTest {
    private static final class Complete extends UnaryGrpcService {
        Complete() {
            super(CatalogueHealthGrpc.getServiceDescriptor());
        }

        @SuppressWarnings("unused") // It is found by its name.
        CheckDatabasesResponse checkDatabases(CheckDatabasesRequest request) {
            return CheckDatabasesResponse.newBuilder().setFull(true).build();
        }

        @SuppressWarnings("unused") // It is found by its name.
        CopiesDescription describeCopies(DescribeCopiesRequest request) {
            return CopiesDescription.getDefaultInstance();
        }
    }

    @Test
    void callIsServedByTheMethodWithItsName() throws IOException {
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .addService(new Complete())
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try {
            assertThat(CatalogueHealthGrpc.newBlockingStub(channel)
                            .checkDatabases(CheckDatabasesRequest.getDefaultInstance())
                            .getFull())
                    .isTrue();
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    @Test
    void serviceWithAMissingMethodCannotBeBound() {
        UnaryGrpcService incomplete = new UnaryGrpcService(CatalogueHealthGrpc.getServiceDescriptor()) {};

        assertThatThrownBy(incomplete::bindService)
                .hasMessageContaining("needs the method checkDatabases(CheckDatabasesRequest)CheckDatabasesResponse");
    }
}
