package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node with a system disk for its data folder, and a disk of its own for each drive. */
final class Machine implements AutoCloseable {
    /** The system disk is the first. */
    private final List<LoopDisk> disks = new ArrayList<>();

    private final ClusterNode node;
    private boolean running;

    /** @param folder receives the images of the disks and the mount point of the system disk */
    Machine(Path folder, String name, int drives, Map<String, String> environment, String... options) {
        this(folder, name, data -> new ClusterNode(data, environment, options));
        addDrives(folder, name, drives);
    }

    /** Gives each drive a disk of its own. */
    void addDrives(Path folder, String name, int drives) {
        Path data = node.data();
        for (int drive = 1; drive <= drives; drive++) {
            disks.add(new LoopDisk(folder.resolve(name + "-drive-" + drive), data.resolve("drives/drive-" + drive)));
        }
        node.set("ANVIL_DRIVES", String.valueOf(drives));
    }

    /** Creates a machine whose drives are folders on the system disk. */
    Machine(Path folder, String name, Function<Path, ClusterNode> nodeWithData) {
        disks.add(new LoopDisk(folder.resolve(name + "-system"), folder.resolve(name)));
        node = nodeWithData.apply(folder.resolve(name).resolve("data"));
        if (LoopDisk.GENERATED_OBJECTS > 0) {
            // Generated blobs share their shards, which must therefore stay where they are.
            node.set("ANVIL_REBALANCE_EVERY", "0");
        }
    }

    ClusterNode node() {
        return node;
    }

    List<LoopDisk> disks() {
        return List.copyOf(disks);
    }

    LoopDisk systemDisk() {
        return disks.getFirst();
    }

    List<LoopDisk> drives() {
        return disks().subList(1, disks.size());
    }

    boolean isRunning() {
        return running;
    }

    void mount() {
        disks.forEach(LoopDisk::mount);
    }

    void start() {
        launch();
        node.awaitReady();
    }

    void launch() {
        mount();
        node.launch();
        running = true;
    }

    /** Returns what gives the data folder its present content again. The node must be stopped both times. */
    Runnable takeImage(Path image) {
        Tool tool = new Tool(Path.of("/"), Map.of());
        tool.run("cp", "-a", node.data().toString(), image.toString()).succeeded();
        return () -> {
            tool.run("rm", "-r", node.data().toString()).succeeded();
            tool.run("cp", "-a", image.toString(), node.data().toString()).succeeded();
        };
    }

    /** Returns when the catalogue of this machine was created or last copied in full. */
    String catalogueCreated() {
        return new Tool(Path.of("/"), Map.of())
                .run("stat", "--format=%w", node.data() + "/postgres/data")
                .output();
    }

    void deleteCatalogue() {
        new Tool(Path.of("/"), Map.of())
                .run("rm", "-r", node.data() + "/postgres/data")
                .succeeded();
    }

    /** Sends a signal to all processes of PostgreSQL. Those that have ended meanwhile are no error. */
    void signalPostgres(String signal) {
        String ids = postgres().stream().map(server -> " " + server.pid()).collect(Collectors.joining());
        assertThat(ids).as("the processes of PostgreSQL").isNotEmpty();
        var _ = new Tool(Path.of("/"), Map.of()).run("bash", "-c", "kill -" + signal + ids);
    }

    private List<ProcessHandle> postgres() {
        return ProcessHandle.allProcesses().filter(this::worksOnTheDisks).toList();
    }

    /** Ends all processes, discards all writes that they have not synced, and leaves the disks unmounted. */
    void cutPower() {
        // A process that waits for a hanging disk cannot be killed.
        disks.forEach(LoopDisk::resume);
        boolean wasRunning = running;
        if (wasRunning) {
            ProcessHandle.of(node.pid()).stream()
                    .flatMap(anvil -> Stream.concat(Stream.of(anvil), anvil.descendants()))
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
            running = false;
        }
        await("the servers of PostgreSQL have ended").until(() -> {
            List<ProcessHandle> servers = postgres();
            servers.forEach(ProcessHandle::destroyForcibly);
            return servers.isEmpty();
        });
        if (wasRunning) {
            printLogs();
        }
        LoopDisk.cutPower(disks);
        node.close();
        disks.reversed().forEach(LoopDisk::unmount);
    }

    /** The logs are not synced, so they would be missing when a later step fails. Ordinary requests are left out. */
    void printLogs() {
        for (String name : List.of("anvil.log", "postgres/postgres.log", "postgres/standbys.log")) {
            Path log = node.data().resolve(name);
            if (Files.exists(log)) {
                System.out.print(new Tool(Path.of("/"), Map.of())
                        .run(
                                "sh",
                                "-c",
                                "echo \"==> $0\"; grep -av 'gateway.access.* [234].. .* [0-9]\\{1,6\\} us' \"$0\" | tail -n 400",
                                log.toString())
                        .output());
            }
        }
    }

    /** PostgreSQL detaches itself from Anvil, and its file with the process id may be on a dead disk. */
    private boolean worksOnTheDisks(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(node.data());
        } catch (IOException _) {
            // The process has ended.
            return false;
        }
    }

    String name() {
        return systemDisk().folder().getFileName().toString();
    }

    @Override
    public void close() {
        cutPower();
    }
}
