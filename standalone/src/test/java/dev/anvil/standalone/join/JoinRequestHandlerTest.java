package dev.anvil.standalone.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.standalone.join.InvitationKey.Sender;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinRequestHandlerTest {
    private static final Duration VALIDITY = Duration.ofMinutes(15);
    private static final Map<String, String> SETTINGS = Map.of("ANVIL_CLUSTER_SECRET", "the secret of the cluster");
    private static final byte[] GREETING = "greeting".getBytes();

    @TempDir
    private Path data;

    private final List<String> audit = new ArrayList<>();
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private Invitations invitations;
    private JoinRequestHandler admission;

    @BeforeEach
    void create() {
        invitations = new Invitations(new DataFolder(data));
        admission = new JoinRequestHandler(invitations, () -> SETTINGS, (actor, node) -> audit.add(node), () -> now);
    }

    /** Sends a request with the code. The ports are open if they listen with the greeting. */
    private EnvFile join(byte[] code, List<Integer> ports) {
        InvitationKey key = InvitationKey.of(code);
        JoiningNodeAddresses node =
                new JoiningNodeAddresses("node3", "127.0.0.1", ports.get(0), ports.get(1), ports.get(2), GREETING);
        byte[] answer = admission.admit(key.id(), key.encrypt(Sender.NEW_NODE, node.toMessage()));
        assertThat(new String(answer)).doesNotContain("secret");
        return key.decrypt(Sender.INVITING_NODE, answer).orElseThrow();
    }

    private EnvFile joinWithOpenPorts(byte[] code) throws IOException {
        List<Integer> ports = freePorts();
        try (PortProbeListener _ = PortProbeListener.listen(
                List.of(local(ports.get(0)), local(ports.get(1))), local(ports.get(2)), GREETING)) {
            return join(code, ports);
        }
    }

    private static InetSocketAddress local(int port) {
        return new InetSocketAddress("127.0.0.1", port);
    }

    private static List<Integer> freePorts() throws IOException {
        try (ServerSocket first = new ServerSocket(0);
                ServerSocket second = new ServerSocket(0);
                ServerSocket third = new ServerSocket(0)) {
            return List.of(first.getLocalPort(), second.getLocalPort(), third.getLocalPort());
        }
    }

    @Test
    void invitedMachineGetsTheSettingsOnce() throws IOException {
        byte[] code = invitations.create(now, VALIDITY, "ada");
        assertThat(joinWithOpenPorts(code).values()).isEqualTo(SETTINGS);
        assertThat(audit).singleElement().asString().startsWith("node3 (127.0.0.1:");
        assertThatThrownBy(() -> joinWithOpenPorts(code))
                .isInstanceOf(ServiceFailure.class)
                .hasMessageContaining("anvil admin nodes invite");
    }

    @Test
    void unreachablePortsAreNamedAndTheInvitationRemainsValid() throws IOException {
        byte[] code = invitations.create(now, VALIDITY, "ada");
        List<Integer> ports = freePorts();
        // Another server answers on the second port.
        try (PortProbeListener _ =
                        PortProbeListener.listen(List.of(local(ports.get(0))), local(ports.get(2)), GREETING);
                PortProbeListener _ =
                        PortProbeListener.listen(List.of(local(ports.get(1))), local(0), "others".getBytes())) {
            assertThat(join(code, ports).values())
                    .isEqualTo(Map.of(JoinRequestHandler.UNREACHABLE, ports.get(1) + "/tcp"));
        }
        assertThat(audit).isEmpty();
        assertThat(joinWithOpenPorts(code).values()).isEqualTo(SETTINGS);
    }

    @Test
    void invitationOfAnAdministratorEndsWithTheAccountAndWithTheProcess() throws IOException {
        AtomicBoolean exists = new AtomicBoolean(true);
        assertThat(joinWithOpenPorts(invitations.create(now, VALIDITY, "ada", exists::get))
                        .values())
                .isEqualTo(SETTINGS);

        byte[] code = invitations.create(now, VALIDITY, "ada", exists::get);
        assertThat(new Invitations(new DataFolder(data))
                        .find(InvitationKey.of(code).id(), now))
                .isEmpty();
        exists.set(false);
        assertThatThrownBy(() -> joinWithOpenPorts(code)).isInstanceOf(ServiceFailure.class);
    }

    @Test
    void expiredInvitationIsRefused() throws IOException {
        byte[] code = invitations.create(now, VALIDITY, "ada");
        now = now.plus(VALIDITY);
        assertThatThrownBy(() -> joinWithOpenPorts(code)).isInstanceOf(ServiceFailure.class);
    }

    @Test
    void requestsWithoutTheCodeAreRefused() throws IOException {
        InvitationKey key = InvitationKey.of(invitations.create(now, VALIDITY, "ada"));
        InvitationKey other = InvitationKey.of(new byte[JoinToken.CODE_BYTES]);
        byte[] request = new JoiningNodeAddresses("node3", "127.0.0.1", 1, 1, 1, GREETING)
                .toMessage()
                .render()
                .getBytes();
        assertThatThrownBy(() -> admission.admit(key.id(), request)).isInstanceOf(ServiceFailure.class);
        assertThatThrownBy(() -> admission.admit(key.id(), other.encrypt(Sender.NEW_NODE, new EnvFile(Map.of()))))
                .isInstanceOf(ServiceFailure.class);
        // An answer of the node, sent back to it.
        assertThatThrownBy(() -> admission.admit(key.id(), key.encrypt(Sender.INVITING_NODE, new EnvFile(Map.of()))))
                .isInstanceOf(ServiceFailure.class);
        assertThatThrownBy(() -> admission.admit("../secrets.env", request)).isInstanceOf(ServiceFailure.class);
    }

    @Test
    void codeIsNotStored() throws IOException {
        byte[] code = invitations.create(now, VALIDITY, "ada");
        try (Stream<Path> files = Files.list(new DataFolder(data).invitations())) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            assertThat(Files.readString(all.getFirst()))
                    .doesNotContain(HexFormat.of().formatHex(code));
        }
    }

    @Test
    void numberOfInvitationsIsLimited() throws IOException {
        for (int i = 0; i < 16; i++) {
            byte[] _ = invitations.create(now, VALIDITY, "ada");
        }
        assertThatThrownBy(() -> invitations.create(now, VALIDITY, "ada")).isInstanceOf(CommandFailure.class);
        now = now.plus(VALIDITY);
        assertThat(invitations.create(now, VALIDITY, "ada")).isNotEmpty();
    }
}
