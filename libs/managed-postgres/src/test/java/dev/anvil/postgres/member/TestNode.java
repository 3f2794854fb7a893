package dev.anvil.postgres.member;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.v1.RaftRequest;
import dev.anvil.failover.v1.TunnelMessage;
import dev.anvil.metadata.database.CatalogueCopiesReader;
import dev.anvil.metadata.database.Schema;
import dev.anvil.model.NodeId;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.postgres.MemoryNodeSettings;
import dev.anvil.postgres.TestDrives;
import dev.anvil.postgres.TestSecrets;
import dev.anvil.postgres.member.CatalogueNodeStart.SinglePrimary;
import dev.anvil.postgres.member.rpc.FailoverGrpcService;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.CredentialServerInterceptor;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Tool;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.FileSystemUtils;

/** A node with PostgreSQL, Raft and its port for other nodes, but without the services. */
final class TestNode implements AutoCloseable {
    static final String PASSWORD = "password";
    private static final ServiceCredential PROOF =
            new ServiceCredential(ClusterSecret.of("the secret of this cluster"), InstantSource.system());

    final DataFolder folder;
    final HostPort address;
    volatile FailoverGrpcService service = new FailoverGrpcService();
    volatile boolean startsServices = true;
    volatile NodeState state = NodeState.UP;
    volatile Predicate<RaftRequest> refuses = _ -> false;

    /** Limits each connection from the PostgreSQL of this node to about a megabyte per second. */
    volatile boolean sendsSlowly;

    private final List<TestNode> cluster;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private volatile @Nullable CatalogueNode node;

    TestNode(Path root, List<TestNode> cluster) throws IOException {
        this.folder = new DataFolder(Files.createDirectories(root));
        this.address = new HostPort("127.0.0.1", FreePorts.one());
        this.cluster = cluster;
        cluster.add(this);
    }

    TestNode start() throws IOException, InterruptedException {
        return start(cluster.stream().map(other -> other.address.toString()).toList());
    }

    private TestNode start(List<String> seeds) throws IOException, InterruptedException {
        service = new FailoverGrpcService();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(address.host(), address.port()))
                .addService(service)
                .intercept(this::filter)
                .intercept(new CredentialServerInterceptor(PROOF, ClientFacingGrpcServices.NONE))
                .permitKeepAliveWithoutCalls(true)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .build()
                .start();
        started.push(() -> server.shutdownNow().awaitTermination());
        MemberOptions options = new MemberOptions(
                MemoryNodeSettings.options(folder, seeds, List.of(), TestDrives.ON_OWN_DISKS),
                address.toString(),
                channels());
        node = new CatalogueNodeStart(options, service).start(new TestSecrets(PASSWORD, ""), this::startSingle);
        started.push(node());
        if (startsServices) {
            node().awaitCallers();
            startServices();
        }
        return this;
    }

    private <Q, A> ServerCall.Listener<Q> filter(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ServerCall<Q, A> throttled = new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(A message) {
                if (sendsSlowly && message instanceof TunnelMessage tunnel) {
                    LockSupport.parkNanos(1_000L * tunnel.getData().size());
                }
                super.sendMessage(message);
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(throttled, headers)) {
            @Override
            public void onMessage(Q message) {
                // gRPC fails a call that ends without its request.
                if (!(message instanceof RaftRequest request && refuses.test(request))) {
                    super.onMessage(message);
                }
            }
        };
    }

    void startServices() {
        node().watch(() ->
                ClusterView.of(1, false, cluster.stream().map(TestNode::view).toList()));
    }

    static ServiceChannelFactory channels() {
        return new ServiceChannelFactory(PROOF, new InProcessServers(), Optional.empty());
    }

    /** Starts without seeds, as a node does that has never heard of the others. */
    TestNode startAlone() throws IOException, InterruptedException {
        return start(List.of());
    }

    private NodeView view() {
        return new NodeView(NodeId.create(), NodeRole.STORAGE, address, "", state, Instant.EPOCH, List.of(), false);
    }

    private SinglePrimary startSingle() throws IOException, InterruptedException {
        EmbeddedPostgres postgres =
                EmbeddedPostgres.start(folder.postgres(), PASSWORD, System.getenv(), System.out::println);
        started.push(postgres);
        return new SinglePrimary() {
            @Override
            public LocalServer address() {
                return new LocalServer(postgres.port(), PASSWORD);
            }

            @Override
            public void retire() throws IOException, InterruptedException {
                postgres.close();
            }
        };
    }

    /** Returns what gives the data folder its present content again. The node must be stopped both times. */
    Callable<TestNode> takeImage() {
        Path image = Path.of(folder.root() + ".image");
        new Tool(folder.root(), Map.of()).run("cp", "-a", ".", image.toString()).succeeded();
        return () -> {
            FileSystemUtils.deleteRecursively(folder.root());
            Files.move(image, folder.root());
            return this;
        };
    }

    CatalogueNode node() {
        return Objects.requireNonNull(node);
    }

    PostgresFolder postgres() {
        return new PostgresFolder(folder.postgres());
    }

    Connection connect() throws SQLException {
        PostgresUrl url = PostgresUrl.parse("URL", node().urls().regional());
        return DriverManager.getConnection(url.jdbcUrl(), url.user(), url.password());
    }

    /** Returns what the status of this node would show. */
    CatalogueServer copies() throws SQLException {
        try (Connection connection = connect()) {
            return new CatalogueCopiesReader(Map.of(Schema.GLOBAL, new SingleConnectionDataSource(connection, true)))
                    .read()
                    .servers()
                    .getFirst();
        }
    }

    /** Returns the first column. */
    List<String> sql(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            boolean hasRows = statement.execute(text);
            while (hasRows && statement.getResultSet().next()) {
                values.add(statement.getResultSet().getString(1));
            }
        }
        return values;
    }

    /** Without a handover, the others see the same as after a crash. */
    @Override
    public void close() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }
}
