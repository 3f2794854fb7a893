package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * The three commands at the beginning of docs/operations/scaling.md, on two machines with firewalls. Requires root for
 * the network namespaces.
 */
@RunsIn(Level.NODES)
class JoinIT {
    private static final Pattern COMMAND = Pattern.compile("anvil join (anvil-[\\w-]+)");
    private static final Pattern SIGN_IN_LINK = Pattern.compile("(http://[^/]+)/sign-in/link\\?(\\S+)");
    private static final String JAVA_OPTS = "-Xmx192m -Xms32m -XX:MaxDirectMemorySize=96m -XX:TieredStopAtLevel=1";

    @TempDir
    private Path folder;

    private Tool.Outcome anvil(Namespaces machines, int machine, String... arguments) {
        List<String> command = new ArrayList<>(machines.prefix(machine));
        command.add(Checkout.anvil());
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data(machine)));
        return new Tool(
                        Checkout.root(),
                        Map.of(
                                "ANVIL_JAVA_OPTS",
                                JAVA_OPTS,
                                "ANVIL_NODE_NAME",
                                List.of("first", "second", "third").get(machine),
                                "ANVIL_INVITE_FROM_CONSOLE",
                                String.valueOf(machine == 0)))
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
            machines.protect(0, Namespaces.PORTS);
            machines.protect(1, Namespaces.PORTS.subList(0, 1));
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

                machines.protect(1, Namespaces.PORTS);
                assertThat(anvil(machines, 1, "join", invitation.group(1))
                                .succeeded()
                                .output())
                        .contains("Only first has the catalogue", "add a third", " ls --data ")
                        .doesNotContain("mb first");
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
                assertThat(drain.output()).contains("4+2 (now: 8+4)", "nothing was changed", "--yes");
                assertThat(drain.status()).isEqualTo(1);

                anvil(machines, 0, "down").succeeded();
                assertThat(anvil(machines, 1, "ls", "shared").output())
                        .contains("the gateway answers")
                        .doesNotContain("--endpoint");
                Tool.Outcome alone = anvil(machines, 1, "status");
                assertThat(alone.output())
                        .contains(
                                "refusing requests: the only node with the catalogue does not answer",
                                "The redundancy is unknown");
                assertThat(alone.status()).isEqualTo(1);
            } finally {
                anvil(machines, 1, "down");
                anvil(machines, 0, "down");
            }
        }
    }

    /** "Moving the databases" in the same document, with one node that has joined before and one afterwards. */
    @Test
    void clusterWorksWithoutItsFirstMachineAfterTheDatabasesHaveMoved() throws IOException, InterruptedException {
        Namespaces.obstacle().ifPresent(reason -> Assumptions.abort(reason));
        Assumptions.assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed");
        Path object = Files.write(folder.resolve("object"), RandomBytes.of(2, 1 << 20));
        Path copy = folder.resolve("copy");
        try (Namespaces machines = Namespaces.of(3);
                PostgresServer server = PostgresServer.create(folder.resolve("server"))) {
            server.configure("listen_addresses = '" + machines.database() + "'", "max_connections = 110");
            Files.writeString(server.data().resolve("pg_hba.conf"), "host all all all scram-sha-256\n");
            String url = server.start().url("postgres").replace("127.0.0.1", machines.database());
            try {
                String first = machines.address(0);
                String started = anvil(
                                machines,
                                0,
                                "up",
                                "--detach",
                                "--drives",
                                "2",
                                "--network",
                                first,
                                "--console",
                                first + ":9001")
                        .succeeded()
                        .output();
                List<String> tokens = inviteTwiceInTheConsole(started);
                for (int disk = 1; disk <= 3; disk++) {
                    Files.createDirectory(folder.resolve("d" + disk));
                }
                assertThat(anvil(
                                        machines,
                                        1,
                                        "join",
                                        tokens.getFirst(),
                                        "--drives",
                                        folder + "/d{1...2}",
                                        "--console",
                                        "off")
                                .succeeded()
                                .output())
                        .contains("uses the included PostgreSQL");

                addDriveFromAnotherNode(machines);
                anvil(machines, 0, "bucket", "create", "shared").succeeded();
                anvil(machines, 0, "admin", "database", "move", url).succeeded();

                assertThat(anvil(machines, 2, "join", tokens.getLast(), "--drives", "2", "--console", "off")
                                .succeeded()
                                .output())
                        .contains("connects to PostgreSQL itself");
                assertThat(Path.of(data(1), "databases.env"))
                        .hasSameTextualContentAs(Path.of(data(0), "databases.env"));

                anvil(machines, 0, "down").succeeded();
                anvil(machines, 1, "object", "put", object.toString(), "shared/object")
                        .succeeded();
                anvil(machines, 2, "object", "get", "shared/object", copy.toString())
                        .succeeded();
                assertThat(copy).hasSameBinaryContentAs(object);
                assertThat(anvil(machines, 2, "admin", "audit").succeeded().output())
                        .contains("node.invite", "node.join");
            } finally {
                IntStream.of(2, 1, 0).forEach(machine -> anvil(machines, machine, "down"));
            }
        }
    }

    private void addDriveFromAnotherNode(Namespaces machines) {
        String second = await().atMost(Duration.ofMinutes(2))
                .until(
                        () -> JsonMapper.shared()
                                .readTree(anvil(machines, 0, "admin", "drives", "list", "--json")
                                        .succeeded()
                                        .output())
                                .valueStream()
                                .filter(listed ->
                                        listed.at("/drive/folder").asString().equals(folder + "/d2"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .get("nodeId")
                .asString();
        anvil(machines, 0, "admin", "drives", "add", folder + "/d3", "--node", second)
                .succeeded();
        assertThat(Path.of(data(1), "drives.list")).content().contains(folder + "/d3");
    }

    private static List<String> inviteTwiceInTheConsole(String outputOfStart) throws IOException, InterruptedException {
        Matcher link = SIGN_IN_LINK.matcher(outputOfStart);
        assertThat(link.find()).as(outputOfStart).isTrue();
        try (HttpClient browser =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
            String _ = post(browser, link.group(1), "/sign-in/link", link.group(2));
            List<String> tokens = new ArrayList<>();
            for (int i = 0; i < 2; i++) {
                String page = post(browser, link.group(1), "/admin/cluster/invitations", "");
                Matcher command = COMMAND.matcher(page);
                assertThat(command.find()).as(page).isTrue();
                tokens.add(command.group(1));
            }
            return tokens;
        }
    }

    private static String post(HttpClient browser, String origin, String path, String form)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(origin + path))
                .headers("Origin", origin, "Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
