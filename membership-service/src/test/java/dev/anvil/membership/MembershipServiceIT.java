package dev.anvil.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.NodeAnnouncement;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.membership.peer.MembershipLinkFactory;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/** Runs the whole service with the links of real services over real sockets. */
@Timeout(300)
@RunsIn(Level.CI)
class MembershipServiceIT {
    private static final String SECRET = "a secret for this test only";

    private final ServiceChannelFactory channels = new ServiceChannelFactory(
            new ServiceCredential(ClusterSecret.of(SECRET), InstantSource.system()),
            new InProcessServers(),
            Optional.empty());
    private final List<MembershipLink> links = new ArrayList<>();
    private final NodeId node = NodeId.create();
    private final DriveView drive = new DriveView(DriveId.create(), 1_000, 1, true, true);

    @TempDir
    static Path data;

    /** The tests share it, because each has nodes of its own. */
    private static ConfigurableApplicationContext service;

    private HostPort peer;

    @BeforeAll
    static void startService() {
        service = start(0);
    }

    @BeforeEach
    void restartAStoppedService() {
        if (!service.isActive()) {
            startService();
        }
        peer = address();
    }

    @AfterEach
    void closeLinks() {
        links.forEach(MembershipLink::close);
    }

    @AfterAll
    static void stopService() {
        service.close();
    }

    @Test
    void theViewHasTheTasksThatHangInAServiceOrInThePeer() {
        link(storageAt("127.0.0.1", 7001));
        ManagedChannel channel = channels.open(peer);
        Supplier<List<String>> problems = () ->
                MembershipServiceGrpc.newBlockingStub(channel)
                        .getView(GetViewRequest.getDefaultInstance())
                        .getNodesList()
                        .stream()
                        .filter(seen -> seen.getNodeId().equals(node.toString())
                                || seen.getGrpcAddress().equals(peer.toString()))
                        .map(Node::getTaskProblems)
                        .toList();
        try (BackgroundTask task = new BackgroundTask("frozen", () -> {
            new CountDownLatch(1).await();
            return Duration.ZERO;
        })) {
            task.hangsAfter(Duration.ZERO).start();
            await().untilAsserted(() ->
                    assertThat(problems.get()).hasSize(2).allMatch(text -> text.contains("frozen fails: no progress")));
            task.stop();
            await().untilAsserted(() -> assertThat(problems.get()).containsOnly(""));
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void registeredServicesSeeEachOther() {
        MembershipLink storage = link(storageAt("127.0.0.1", 7001));
        MembershipLink gateway = link(new NodeAnnouncement(
                NodeId.create(), NodeRole.GATEWAY, new HostPort("127.0.0.1", 7002), "", List.of()));

        ClusterView view = until(gateway, seen -> seen.nodeOf(drive.id()).isPresent());

        NodeView seen = view.nodeOf(drive.id()).orElseThrow();
        assertThat(seen.id()).isEqualTo(node);
        assertThat(seen.state()).isEqualTo(NodeState.UP);
        assertThat(seen.address()).isEqualTo(new HostPort("127.0.0.1", 7001));
        assertThat(seen.zone()).isEqualTo("rack-1");
        assertThat(seen.drives()).containsExactly(drive);
        until(gateway, v -> v.nodes(NodeRole.MEMBERSHIP).size() == 1);
        assertThat(gateway.current().nodes(NodeRole.MEMBERSHIP).getFirst().address())
                .isEqualTo(peer);

        storage.close();
        until(gateway, v -> is(v, NodeState.DOWN));
        gateway.close();
        MembershipLink looking = link(storageAt("127.0.0.1", 7001));
        until(looking, v -> v.nodes(NodeRole.GATEWAY).isEmpty());
    }

    @Test
    void serviceWithBrokenStreamIsSuspectThenDownAndReturns() {
        MembershipLink gateway = link(new NodeAnnouncement(
                NodeId.create(), NodeRole.GATEWAY, new HostPort("127.0.0.1", 7002), "", List.of()));
        ManagedChannel channel = channels.open(peer);
        var requests = MembershipServiceGrpc.newStub(channel).register(new Ignoring());
        requests.onNext(dev.anvil.membership.v1.Announcement.newBuilder()
                .setNodeId(node.toString())
                .setRole(dev.anvil.admin.v1.Role.ROLE_STORAGE)
                .setGrpcAddress("127.0.0.1:7001")
                .build());
        until(gateway, v -> is(v, NodeState.UP));

        channel.shutdownNow();

        until(gateway, v -> is(v, NodeState.SUSPECT));
        until(gateway, v -> is(v, NodeState.DOWN));
        link(storageAt("127.0.0.1", 7009));
        until(gateway, v -> is(v, NodeState.UP));
    }

    @Test
    void describesTheRegionAndRefusesAMalformedNodeId() {
        ManagedChannel channel = channels.open(peer);
        var stub = MembershipServiceGrpc.newBlockingStub(channel);
        assertThat(stub.getView(GetViewRequest.getDefaultInstance()).getRegion())
                .isEqualTo("test-region");
        assertThatThrownBy(() -> stub.setNodeState(
                        SetNodeStateRequest.newBuilder().setNodeId("node 7").build()))
                .hasMessageContaining("node 7")
                .satisfies(e -> assertThat(Status.fromThrowable(e).getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT));
        channel.shutdownNow();
    }

    @Test
    void refusesTwoNodesWithTheSameIdentity() {
        MembershipLink first = link(storageAt("127.0.0.1", 7001));
        until(first, v -> is(v, NodeState.UP));

        MembershipLink copy = link(storageAt("127.0.0.1", 7777));

        await().until(() ->
                copy.problem().filter(words -> words.contains("copy of")).isPresent());
        assertThat(copy.problem().orElseThrow()).contains("127.0.0.1:7001").contains("127.0.0.1:7777");
        assertThat(first.current().nodeOf(drive.id()).orElseThrow().address().port())
                .isEqualTo(7001);
        String metrics = http("/actuator/prometheus");
        assertThat(metrics)
                .contains("anvil_membership_refusals_total{reason=\"CLAIMED_TWICE\"}")
                .containsPattern("anvil_membership_services\\{role=\"storage\",state=\"up\"} [1-9]");
    }

    @Test
    void restartOfMembershipRemovesNoNodeFromTheView() throws IOException {
        service.close();
        int port = freePort();
        service = start(port);
        peer = address();
        MembershipLink storage = link(storageAt("127.0.0.1", 7001));
        MembershipLink gateway = link(new NodeAnnouncement(
                NodeId.create(), NodeRole.GATEWAY, new HostPort("127.0.0.1", 7002), "", List.of()));
        long whole = until(gateway, v -> is(v, NodeState.UP) && !v.settling()).version();
        var withoutTheDrive = new ArrayList<ClusterView>();
        gateway.onView(view -> {
            if (view.nodeOf(drive.id()).isEmpty()) {
                withoutTheDrive.add(view);
            }
        });

        service.close();
        service = start(port);

        until(gateway, v -> v.version() > whole && !v.settling() && is(v, NodeState.UP));
        assertThat(withoutTheDrive).isEmpty();
        assertThat(storage.connectedTo()).contains(peer);
    }

    @Test
    void refusesCallersWithoutTheClusterSecret() {
        ManagedChannel stranger = NettyChannelBuilder.forAddress(peer.host(), peer.port())
                .usePlaintext()
                .build();
        try {
            var stub = MembershipServiceGrpc.newBlockingStub(stranger);
            assertThat(statusOf(() -> stub.getView(GetViewRequest.getDefaultInstance())))
                    .isEqualTo(Status.Code.UNAUTHENTICATED);
        } finally {
            stranger.shutdownNow();
        }
    }

    @Test
    @RunsIn({Level.CI, Level.LATENCY})
    void stopsQuicklyWithRegisteredServices() {
        MembershipLink storage = link(storageAt("127.0.0.1", 7001));
        until(storage, v -> is(v, NodeState.UP));

        long begun = System.nanoTime();
        service.close();

        Latency.assertAtMost("The shutdown", Duration.ofNanos(System.nanoTime() - begun), Duration.ofSeconds(4));
        assertThat(storage.current().nodeOf(drive.id())).isPresent();
    }

    @Test
    void managementPortReportsHealth() {
        assertThat(http("/actuator/health")).contains("\"status\":\"UP\"");
        assertThat(http("/actuator/prometheus"))
                .contains(
                        "anvil_cluster_peers{state=\"up\"} 1.0",
                        "anvil_membership_services{",
                        "anvil_cluster_joins_total",
                        "anvil_cluster_leaves_total",
                        "anvil_cluster_gossip_total{",
                        "anvil_cluster_messages_dropped_total{",
                        "anvil_cluster_ping_seconds_count",
                        "anvil_cluster_convergence_age_seconds",
                        "anvil_cluster_unreachable_addresses");
    }

    private NodeAnnouncement storageAt(String host, int port) {
        return new NodeAnnouncement(node, NodeRole.STORAGE, new HostPort(host, port), "rack-1", List.of(drive));
    }

    private MembershipLink link(NodeAnnouncement self) {
        MembershipLink link =
                MembershipLinkFactory.link(channels, List.of(peer), "", "node-1", () -> Optional.of(self));
        link.start();
        links.add(link);
        return link;
    }

    private boolean is(ClusterView view, NodeState state) {
        return view.nodes().stream().anyMatch(found -> found.id().equals(node) && found.state() == state);
    }

    private static ClusterView until(MembershipLink link, Predicate<ClusterView> wanted) {
        await().until(() -> wanted.test(link.current()));
        return link.current();
    }

    private String http(String path) {
        int port = Integer.parseInt(service.getEnvironment().getRequiredProperty("local.server.port"));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Status.Code statusOf(Runnable call) {
        try {
            call.run();
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    private HostPort address() {
        return new HostPort(
                "127.0.0.1", service.getBean(GrpcServerLifecycle.class).getPort());
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    /**
     * If two threads request the same bean during the start, Spring may create it twice, which sometimes made the start
     * fail.
     */
    @Test
    void backgroundThreadsCreateNoBeans() {
        OtherMakers others = new OtherMakers(Thread.currentThread());
        SpringApplication application = new SpringApplication(MembershipApplication.class);
        application.addInitializers(context -> context.getBeanFactory().addBeanPostProcessor(others));
        run(application, 0).close();
        assertThat(others.made).isEmpty();
    }

    /** Delays the start, so that threads of the heartbeat would have time to create beans. */
    private static final class OtherMakers implements BeanPostProcessor {
        private final Thread starting;
        private final BlockingQueue<String> made = new LinkedBlockingQueue<>();

        private OtherMakers(Thread starting) {
            this.starting = starting;
        }

        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (Thread.currentThread() != starting) {
                made.add(name + " by " + Thread.currentThread().getName());
            }
            return bean;
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (name.equals("heartbeat")) {
                try {
                    Optional.ofNullable(made.poll(500, TimeUnit.MILLISECONDS)).ifPresent(made::add);
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
            return bean;
        }
    }

    private static ConfigurableApplicationContext start(int port) {
        return run(new SpringApplication(MembershipApplication.class), port);
    }

    private static ConfigurableApplicationContext run(SpringApplication application, int port) {
        return application.run(
                "--anvil.cluster.listen=/ip4/127.0.0.1/udp/0/quic-v1",
                "--anvil.cluster.mdns=false",
                "--anvil.membership.data=" + data,
                "--spring.config.name=membership",
                "--spring.grpc.server.address=127.0.0.1",
                "--spring.grpc.server.port=" + port,
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--anvil.cluster-secret=" + SECRET,
                "--anvil.cluster-tls=false",
                "--anvil.own-region=test-region",
                "--anvil.down-after=4s");
    }

    private static final class Ignoring implements io.grpc.stub.StreamObserver<dev.anvil.admin.v1.ClusterView> {
        @Override
        public void onNext(dev.anvil.admin.v1.ClusterView view) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
