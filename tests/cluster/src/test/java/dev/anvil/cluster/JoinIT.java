package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Follows the last part of the tutorial on machines with firewalls. Requires root for the network namespaces. */
@RunsIn(Level.NODES)
class JoinIT {
    private static final Document TUTORIAL = Document.read("docs/tutorial/three-machines.md");
    private static final Pattern COMMAND = Pattern.compile("anvil join (anvil-[\\w-]+)");
    private static final Pattern SIGN_IN_LINK = Pattern.compile("(http://[^/]+)/sign-in/link\\?(\\S+)");
    private static final String JAVA_OPTS = "-Xmx192m -Xms32m -XX:MaxDirectMemorySize=96m -XX:TieredStopAtLevel=1";

    private final List<Path> disks = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void unmountDisks() {
        disks.forEach(LoopDisk::unmountMemory);
    }

    private Tool.Outcome anvil(Namespaces machines, int machine, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Checkout.anvil()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", data(machine)));
        return run(machines, machine, command);
    }

    /** Runs the block of the tutorial that begins with this text, and returns its output. */
    private String follow(Namespaces machines, int machine, String beginning) {
        return run(machines, machine, List.of("bash", "-euo", "pipefail", "-c", TUTORIAL.script(beginning)))
                .succeeded()
                .output();
    }

    private Tool.Outcome run(Namespaces machines, int machine, List<String> program) {
        List<String> command = new ArrayList<>(machines.prefix(machine));
        command.addAll(program);
        return new Tool(
                        Checkout.root(),
                        Map.of(
                                "ANVIL_DATA",
                                data(machine),
                                "XDG_CONFIG_HOME",
                                folder.toString(),
                                "ANVIL_JAVA_OPTS",
                                JAVA_OPTS,
                                "ANVIL_NODE_NAME",
                                List.of("first", "second", "third").get(machine),
                                "ANVIL_INVITE_FROM_CONSOLE",
                                String.valueOf(machine == 0)))
                .run(command);
    }

    private String data(int machine) {
        return disk(machine).resolve("data").toString();
    }

    private Path disk(int machine) {
        return folder.resolve("machine-" + machine);
    }

    private String invite(Namespaces machines) {
        Matcher invitation = COMMAND.matcher(follow(machines, 0, "./anvil admin nodes invite"));
        assertThat(invitation.find()).isTrue();
        return invitation.group(1);
    }

    @Test
    @Timeout(1_800)
    void instanceForOneMachineGrowsToThreeAndOutlivesTheFirst() throws IOException {
        Namespaces.obstacle().ifPresent(reason -> Assumptions.abort(reason));
        Assumptions.assumeTrue(Tool.isInstalled("iptables"), "iptables is not installed");
        Path object = Files.write(folder.resolve("object"), RandomBytes.of(1, 3 << 20));
        Path copy = folder.resolve("copy");
        try (Namespaces machines = Namespaces.of(3)) {
            for (int machine = 0; machine < 3; machine++) {
                // Anvil would notice that the machines share a disk, and report less redundancy.
                LoopDisk.mountMemory(disk(machine));
                disks.add(disk(machine));
                machines.protect(machine, Namespaces.PORTS);
            }
            machines.protect(1, Namespaces.PORTS.subList(0, 1));
            try {
                follow(machines, 0, "./anvil up");
                follow(machines, 0, "./anvil mb");
                anvil(machines, 0, "cp", object.toString(), "s3://shared/object")
                        .succeeded();
                String invitation = invite(machines);

                Tool.Outcome refused = anvil(machines, 1, "join", invitation);
                assertThat(refused.status()).as(refused.output()).isEqualTo(1);
                assertThat(refused.output()).contains("50051/tcp, 7443/udp", "firewall");
                assertThat(Path.of(data(1))).doesNotExist();

                machines.protect(1, Namespaces.PORTS);
                assertThat(anvil(machines, 1, "join", invitation).succeeded().output())
                        .contains("Only first has the catalogue", "add a third", " ls --data ")
                        .doesNotContain("mb first");
                assertThat(anvil(machines, 1, "join", invitation).output()).contains("already contains a node");
                assertThat(follow(machines, 1, "./anvil cp s3://shared/a.txt")).contains("written on A");
                anvil(machines, 1, "cp", "s3://shared/object", copy.toString()).succeeded();
                assertThat(copy).hasSameBinaryContentAs(object);
                anvil(machines, 1, "cp", object.toString(), "s3://shared/second")
                        .succeeded();
                anvil(machines, 0, "cp", "s3://shared/second", copy.toString()).succeeded();
                assertThat(copy).hasSameBinaryContentAs(object);

                Tool.Outcome drain = anvil(machines, 0, "admin", "nodes", "drain", "second", "--wait");
                assertThat(drain.output()).contains("4+2 (before: 8+4)", "nothing was changed", "--yes");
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

                follow(machines, 0, "./anvil up");
                addTheThirdAndStopTheFirst(machines);
            } finally {
                IntStream.of(2, 1, 0).forEach(machine -> anvil(machines, machine, "down"));
            }
        }
    }

    private void addTheThirdAndStopTheFirst(Namespaces machines) {
        anvil(machines, 2, "join", invite(machines)).succeeded();
        String redundancy = TUTORIAL.section("## Add the third machine")
                .code("text")
                .getFirst()
                .strip();
        await().atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(15))
                .untilAsserted(() -> assertThat(follow(machines, 1, "./anvil status"))
                        .contains(redundancy)
                        .containsSubsequence(": synchronous", ": synchronous"));

        follow(machines, 0, "./anvil down");
        assertThat(follow(machines, 1, "echo 'written on B'")).contains("written on A");
        follow(machines, 0, "./anvil up");
        assertThat(follow(machines, 0, "./anvil cp s3://shared/b.txt")).contains("written on B");
    }

    /** "Moving the databases" in docs/operations/scaling.md, with one node that joins before and one afterwards. */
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
                anvil(machines, 0, "mb", "shared").succeeded();
                anvil(machines, 0, "admin", "database", "move", url).succeeded();

                assertThat(anvil(machines, 2, "join", tokens.getLast(), "--drives", "2", "--console", "off")
                                .succeeded()
                                .output())
                        .contains("connects to PostgreSQL itself");
                assertThat(Path.of(data(1), "databases.env"))
                        .hasSameTextualContentAs(Path.of(data(0), "databases.env"));

                anvil(machines, 0, "down").succeeded();
                anvil(machines, 1, "cp", object.toString(), "s3://shared/object")
                        .succeeded();
                anvil(machines, 2, "cp", "s3://shared/object", copy.toString()).succeeded();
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
