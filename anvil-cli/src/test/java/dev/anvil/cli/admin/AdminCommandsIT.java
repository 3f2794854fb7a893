package dev.anvil.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.DeleteTenantResponse;
import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.ListTenantsRequest;
import dev.anvil.admin.v1.ListTenantsResponse;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.admin.v1.RetentionLimits;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.TenantAdminGrpc;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserAdminGrpc;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.GetAccessTokenResponse;
import dev.anvil.cli.AnvilCli;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against a fake of the administration API, which records their requests. */
@RunsIn(Level.CI)
class AdminCommandsIT {
    private final List<Message> requests = new CopyOnWriteArrayList<>();
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final Server server;
    private final Path data;

    AdminCommandsIT(@TempDir Path data) throws IOException {
        this.data = data;
        this.server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new Tokens())
                .addService(new Tenants())
                .addService(new Users())
                .build()
                .start();
        new EnvFile(Map.of(
                        InstanceVariables.ENDPOINT,
                        "127.0.0.1:" + server.getPort(),
                        InstanceVariables.ACCESS_KEY_ID,
                        "id",
                        InstanceVariables.SECRET_ACCESS_KEY,
                        "secret"))
                .write(new DataFolder(data).env());
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @Test
    void aListContainsAllPages() {
        assertThat(run("admin tenants list")).isZero();

        assertThat(out.toString().lines().map(line -> line.replaceAll(" .*", "")))
                .containsExactly("NAME", "acme", "zenith");
    }

    @Test
    void anUpdateSendsOnlyTheGivenOptions() {
        assertThat(
                        run(
                                "admin tenants update acme --yes --quota-bytes 2KiB --quota-objects none --max-history 2h --max-lock unlimited"))
                .isZero();
        assertThat(run("user update web --tenant acme --disable")).isZero();

        assertThat(requests)
                .containsExactly(
                        UpdateTenantRequest.newBuilder()
                                .setName("acme")
                                .setQuota(
                                        QuotaChange.newBuilder().setBytes(2_048).setObjects(-1))
                                .setRetentionLimits(RetentionLimits.newBuilder()
                                        .setHistorySeconds(7_200)
                                        .setLockSeconds(-1))
                                .build(),
                        UpdateUserRequest.newBuilder()
                                .setTenant("acme")
                                .setName("web")
                                .setEnabled(false)
                                .build());
    }

    @Test
    void jsonReplacesTheText() {
        assertThat(run("admin tenants delete empty --yes --json")).isZero();

        assertThat(out.toString()).isEqualToIgnoringWhitespace("{\"deleted\": \"empty\"}");
    }

    @Test
    void aRefusalIsOneLineAndExitCodeOne() {
        assertThat(run("admin tenants delete acme --yes")).isEqualTo(1);

        assertThat(err.toString().lines()).containsExactly("anvil: the tenant owns buckets");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void aGrantSucceedsForACallerThatMayNotReadTheUser() {
        assertThat(run("user grant web --tenant acme --policy object:read|photos/*"))
                .isZero();

        assertThat(requests).singleElement().isInstanceOf(PolicyRequest.class);
        assertThat(out.toString()).contains("granted to user web");
    }

    @Test
    void everyCommandHasHelp() {
        assertThat(run("admin tenants create --help")).isZero();

        assertThat(out.toString()).startsWith("Usage: anvil admin tenants create");
    }

    private int run(String command) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.add("--data=" + data);
        return AnvilCli.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments.toArray(String[]::new));
    }

    private static <T> void respond(StreamObserver<T> observer, T response) {
        observer.onNext(response);
        observer.onCompleted();
    }

    private static final class Tokens extends AuthServiceGrpc.AuthServiceImplBase {
        @Override
        public void getAccessToken(GetAccessTokenRequest request, StreamObserver<GetAccessTokenResponse> observer) {
            respond(
                    observer,
                    GetAccessTokenResponse.newBuilder()
                            .setAccessToken("token")
                            .setExpiresIn(3_600)
                            .build());
        }
    }

    private final class Tenants extends TenantAdminGrpc.TenantAdminImplBase {
        @Override
        public void listTenants(ListTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
            boolean first = !request.getAfter().equals("acme");
            respond(
                    observer,
                    ListTenantsResponse.newBuilder()
                            .addTenants(Tenant.newBuilder().setName(first ? "acme" : "zenith"))
                            .setMore(first)
                            .build());
        }

        @Override
        public void updateTenant(UpdateTenantRequest request, StreamObserver<Tenant> observer) {
            requests.add(request);
            respond(observer, Tenant.getDefaultInstance());
        }

        @Override
        public void deleteTenant(DeleteTenantRequest request, StreamObserver<DeleteTenantResponse> observer) {
            if (request.getName().equals("empty")) {
                respond(observer, DeleteTenantResponse.getDefaultInstance());
            } else {
                observer.onError(Status.FAILED_PRECONDITION
                        .withDescription("the tenant owns buckets")
                        .asException());
            }
        }
    }

    private final class Users extends UserAdminGrpc.UserAdminImplBase {
        @Override
        public void updateUser(UpdateUserRequest request, StreamObserver<User> observer) {
            requests.add(request);
            respond(observer, User.getDefaultInstance());
        }

        @Override
        public void grantPolicy(PolicyRequest request, StreamObserver<User> observer) {
            requests.add(request);
            respond(observer, User.getDefaultInstance());
        }

        @Override
        public void getUser(GetUserRequest request, StreamObserver<User> observer) {
            observer.onError(Status.PERMISSION_DENIED.asException());
        }
    }
}
