package dev.anvil.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A node with a system disk for its data folder, and a disk of its own for each drive. */
final class Machine implements AutoCloseable {
    /** The system disk is the first. */
    private final List<LoopDisk> disks = new ArrayList<>();

    private final ClusterNode node;
    private boolean running;

    /** @param folder receives the images of the disks and the mount point of the system disk */
    Machine(Path folder, String name, int drives, Map<String, String> environment, String... options) {
        Path data = folder.resolve(name).resolve("data");
        disks.add(new LoopDisk(folder.resolve(name + "-system"), folder.resolve(name)));
        for (int drive = 1; drive <= drives; drive++) {
            disks.add(new LoopDisk(folder.resolve(name + "-drive-" + drive), data.resolve("drives/drive-" + drive)));
        }
        node = new ClusterNode(data, environment, options);
        node.set("ANVIL_DRIVES", String.valueOf(drives));
    }

    static void assumeLoopDevices() {
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "cannot use loop devices");
        assumeTrue(Tool.isInstalled("mkfs.ext4"), "mkfs.ext4 is not installed (Debian: apt install e2fsprogs)");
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
        mount();
        node.launch();
        running = true;
        node.awaitReady();
    }

    /** Ends all processes, discards all writes that they have not synced, and leaves the disks unmounted. */
    void cutPower() {
        boolean wasRunning = running;
        if (wasRunning) {
            ProcessHandle.of(node.pid()).stream()
                    .flatMap(anvil -> Stream.concat(Stream.of(anvil), anvil.descendants()))
                    .toList()
                    .forEach(ProcessHandle::destroyForcibly);
            running = false;
        }
        await("the servers of PostgreSQL have ended").until(() -> {
            List<ProcessHandle> servers =
                    ProcessHandle.allProcesses().filter(this::worksOnTheDisks).toList();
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

    /** The logs are not synced, so they would be missing when a later step fails. */
    private void printLogs() {
        for (String name : List.of("anvil.log", "postgres/postgres.log", "postgres/standbys.log")) {
            Path log = node.data().resolve(name);
            if (Files.exists(log)) {
                System.out.print(new Tool(Path.of("/"), Map.of())
                        .run("tail", "-vn200", log.toString())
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

    @Override
    public void close() {
        cutPower();
    }
}
