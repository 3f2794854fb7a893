package dev.anvil.libp2p.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.anvil.libp2p.TestHosts;
import dev.anvil.libp2p.gossip.Gossip;
import dev.anvil.libp2p.gossip.GossipMessage;
import dev.anvil.libp2p.gossip.GossipSettings;
import dev.anvil.libp2p.gossip.MessageValidator;
import dev.anvil.libp2p.gossip.Topic;
import dev.anvil.libp2p.host.DialException;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.identify.IdentifyClient;
import dev.anvil.libp2p.ping.Ping;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.wire.pb.IdentifyMessage;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests interoperability with js-libp2p. Needs Node.js and npm. */
@RunsIn(Level.CI)
final class JsInteropIT {
    private static final Topic TOPIC = new Topic("anvil-cluster");
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int LARGE_BYTES = 700 * 1024;

    private final TestHosts hosts = new TestHosts();
    private final Host host = hosts.start();
    private final Gossip gossip = Gossip.startOn(host, GossipSettings.DEFAULT);
    private final Queue<GossipMessage> received = new ConcurrentLinkedQueue<>();
    private final JsNode js = new JsNode();

    JsInteropIT() throws Exception {}

    @BeforeAll
    static void install() throws Exception {
        JsNode.install();
    }

    @BeforeEach
    void subscribe() throws InterruptedException {
        gossip.subscribe(TOPIC, MessageValidator.ACCEPT_ALL, received::add);
    }

    @AfterEach
    void close() throws Exception {
        js.close();
        gossip.close();
        hosts.close();
    }

    private PeerId jsPeer() {
        return js.address().expectedPeer().orElseThrow();
    }

    @Test
    void dialsJsLibp2p() throws Exception {
        host.dial(js.address());
        assertThat(js.await("CONNECTED")).isEqualTo(host.peerId().toString());
        assertPingIdentifyAndGossipWork();
    }

    @Test
    void acceptsConnectionsOfJsLibp2p() throws Exception {
        js.say("dial " + TestHosts.address(host));
        js.await("DIALED");
        await("connected").until(() -> host.peers().contains(jsPeer()));
        assertPingIdentifyAndGossipWork();
    }

    private void assertPingIdentifyAndGossipWork() throws Exception {
        String identified = js.await("IDENTIFIED");
        assertThat(identified)
                .startsWith(host.peerId() + " test/1 ")
                .contains(TestHosts.address(host).withoutPeer().toString());
        Connection connection = host.connectionTo(jsPeer()).orElseThrow();
        assertThat(Ping.send(connection, TIMEOUT).get(20, TimeUnit.SECONDS)).isPositive();
        js.say("ping " + host.peerId());
        assertThat(Integer.parseInt(js.await("PONG"))).isNotNegative();
        IdentifyMessage description = IdentifyClient.request(connection);
        assertThat(description.getAgentVersion()).contains("libp2p");
        assertThat(description.getListenAddrsList())
                .contains(ByteString.copyFrom(js.address().withoutPeer().encode()));

        await("js-libp2p is in the mesh").until(this::meshed);
        js.say("publish hello");
        await("the message of js-libp2p arrives").until(() -> !received.isEmpty());
        GossipMessage hello = received.remove();
        assertThat(new String(hello.data(), StandardCharsets.UTF_8)).isEqualTo("hello");
        assertThat(hello.from()).isEqualTo(jsPeer());
        js.say("publish-zeros " + LARGE_BYTES);
        await("the large message of js-libp2p arrives").until(() -> !received.isEmpty());
        assertThat(received.remove().data()).isEqualTo(new byte[LARGE_BYTES]);

        hears("hello".getBytes(StandardCharsets.UTF_8));
        byte[] large = new byte[LARGE_BYTES];
        new Random(1).nextBytes(large);
        hears(large);

        host.close();
        assertThat(js.await("DISCONNECTED")).isEqualTo(host.peerId().toString());
    }

    private boolean meshed() {
        try {
            return gossip.meshOf(TOPIC).contains(jsPeer());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void hears(byte[] data) throws Exception {
        gossip.publish(TOPIC, data);
        String digest =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(data));
        assertThat(js.await("GOSSIP")).isEqualTo(host.peerId() + " " + data.length + " " + digest);
    }

    /** The other direction cannot be tested, because the QUIC transport of js-libp2p accepts any peer. */
    @Test
    void refusesAnUnexpectedPeerOfJsLibp2p() throws Exception {
        PeerId somebody = HostKey.generate().peerId();
        assertThatThrownBy(() -> host.dial(js.address().withPeer(somebody))).isInstanceOf(DialException.class);
        assertThat(host.peers()).isEmpty();
        host.dial(js.address());
        assertThat(host.peers()).containsExactly(jsPeer());
    }
}
