package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * The three commands at the beginning of docs/operations/scaling.md, on two machines with firewalls. Requires root for
 * the network namespaces.
 */
@EnabledIfSystemProperty(named = "anvil.campaigns", matches = "true")
class JoinIT {
    private static final List<String> PORTS = List.of("tcp 9000", "tcp 50051", "udp 7443");
    private static final Pattern COMMAND = Pattern.compile("anvil join (anvil-[\\w-]+)");
    private static final String JAVA_OPTS = "-Xmx192m -Xms32m -XX:MaxDirectMemorySize=96m -XX:TieredStopAtLevel=1";

    @TempDir
    private Path folder;

    private Tool.Outcome anvil(Namespaces machines, int machine, String... arguments) {
        List<String> command = new ArrayList<>(machines.prefix(machine));
        command.add(Repository.anvil());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data(machine)));
        return new Tool(
                        Repository.root(),
                        Map.of("ANVIL_JAVA_OPTS", JAVA_OPTS, "ANVIL_NODE_NAME", machine == 0 ? "first" : "second"))
                .run(command);
    }

    private String data(int machine) {
        return folder.resolve("machine-" + machine).toString();
    }

    @Test
    void machineJoinsAnInstanceThatWasStartedForOneMachine() throws IOException {
        Namespaces.obstacle().ifPresent(reason -> Assumptions.abort(reason));
        Assumptions.assumeTrue(Tool.isInstalled("iptables"), "iptables is not installed");
        Path object = Files.write(folder.resolve("object"), RandomBytes.of(1, 3 << 20));
        Path copy = folder.resolve("copy");
        try (Namespaces machines = Namespaces.of(2)) {
            machines.protect(0, PORTS);
            machines.protect(1, PORTS.subList(0, 1));
            try {
                anvil(machines, 0, "up", "--detach").succeeded();
                anvil(machines, 0, "bucket", "create", "shared").succeeded();
                anvil(machines, 0, "object", "put", object.toString(), "shared/object")
                        .succeeded();
                Matcher invitation = COMMAND.matcher(anvil(machines, 0, "admin", "nodes", "invite")
                        .succeeded()
                        .output());
                assertThat(invitation.find()).isTrue();

                Tool.Outcome refused = anvil(machines, 1, "join", invitation.group(1));
                assertThat(refused.status()).as(refused.output()).isEqualTo(1);
                assertThat(refused.output()).contains("50051/tcp, 7443/udp", "firewall");
                assertThat(Path.of(data(1))).doesNotExist();

                machines.protect(1, PORTS);
                assertThat(anvil(machines, 1, "join", invitation.group(1))
                                .succeeded()
                                .output())
                        .contains("uses the database through " + machines.address(0), " ls --data ")
                        .doesNotContain("bucket create");
                assertThat(anvil(machines, 1, "join", invitation.group(1)).output())
                        .contains("already contains a node");
                anvil(machines, 1, "object", "get", "shared/object", copy.toString())
                        .succeeded();
                assertThat(copy).hasSameBinaryContentAs(object);
                anvil(machines, 1, "object", "put", object.toString(), "shared/second")
                        .succeeded();
                anvil(machines, 0, "object", "get", "shared/second", copy.toString())
                        .succeeded();
                assertThat(copy).hasSameBinaryContentAs(object);

                Tool.Outcome drain = anvil(machines, 0, "admin", "nodes", "drain", "second", "--wait");
                assertThat(drain.output()).contains("cannot finish", "8+4 need 12 drives", "add 6 drives");
                assertThat(drain.status()).isEqualTo(1);

                anvil(machines, 0, "down").succeeded();
                assertThat(anvil(machines, 1, "ls", "shared").output())
                        .contains("the gateway answers")
                        .doesNotContain("--endpoint");
                Tool.Outcome alone = anvil(machines, 1, "status");
                assertThat(alone.output()).contains("refusing requests: the metadata service");
                assertThat(alone.status()).isEqualTo(1);
            } finally {
                anvil(machines, 1, "down");
                anvil(machines, 0, "down");
            }
        }
    }
}
