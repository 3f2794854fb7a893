package dev.anvil.standalone.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.ListRegionsResponse;
import dev.anvil.admin.v1.ListUsersResponse;
import dev.anvil.admin.v1.Region;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.model.RegionName;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The region and the tenant exist, but the tenant has no user. */
class InitialTenantCreatorTest {
    private static final String NAME = "initial-tenant-creator";
    private static final RegionName REGION = new RegionName("us-east-1");

    private final List<String> administrators = new ArrayList<>();
    private final Server server = InProcessServerBuilder.forName(NAME)
            .directExecutor()
            .addService(new Regions())
            .addService(new Tenants())
            .addService(new Users())
            .build();
    private final ManagedChannel channel =
            InProcessChannelBuilder.forName(NAME).directExecutor().build();

    @BeforeEach
    void start() throws IOException {
        server.start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void deletedUserIsNotCreatedAgain() {
        administrators.add("operator");
        assertThat(new InitialTenantCreator(channel).runUnlessDeleted(REGION)).isEmpty();
        assertThat(administrators).containsExactly("operator");
    }

    @Test
    void interruptedFirstStartIsCompleted() {
        assertThat(new InitialTenantCreator(channel).runUnlessDeleted(REGION)).isPresent();
        assertThat(administrators).containsExactly("admin");
    }

    private static <T> void send(StreamObserver<T> observer, T answer) {
        observer.onNext(answer);
        observer.onCompleted();
    }

    private static final class Regions extends RegionCatalogueGrpc.RegionCatalogueImplBase {
        @Override
        public void listRegions(ListRegionsRequest request, StreamObserver<ListRegionsResponse> observer) {
            send(
                    observer,
                    ListRegionsResponse.newBuilder()
                            .addRegions(Region.newBuilder().setName(REGION.value()))
                            .build());
        }
    }

    private static final class Tenants extends TenantCatalogueGrpc.TenantCatalogueImplBase {
        @Override
        public void getTenant(GetTenantRequest request, StreamObserver<Tenant> observer) {
            send(observer, Tenant.newBuilder().setName("default").build());
        }
    }

    private final class Users extends UserCatalogueGrpc.UserCatalogueImplBase {
        @Override
        public void getUser(GetUserRequest request, StreamObserver<User> observer) {
            observer.onError(Status.NOT_FOUND.asRuntimeException());
        }

        @Override
        public void listAdministrators(ListAdministratorsRequest request, StreamObserver<ListUsersResponse> observer) {
            ListUsersResponse.Builder answer = ListUsersResponse.newBuilder();
            administrators.forEach(name -> answer.addUsers(
                    User.newBuilder().setName(name).setEnabled(true).setAdminRole(AdminRole.ADMIN_ROLE_SUPER_ADMIN)));
            send(observer, answer.build());
        }

        @Override
        public void createUser(CreateUserRequest request, StreamObserver<UserWithSecret> observer) {
            administrators.add(request.getName());
            send(observer, UserWithSecret.getDefaultInstance());
        }
    }
}
