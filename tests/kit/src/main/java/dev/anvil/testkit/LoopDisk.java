package dev.anvil.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An ext4 file system in a file, which can lose power, die and be replaced. Requires root and loop devices. */
public final class LoopDisk {
    /** The size of the catalogue with which campaigns begin. A large one needs larger images, outside the memory. */
    public static final int GENERATED_OBJECTS = Integer.getInteger("anvil.catalogue.objects", 0);

    private static final Tool TOOL = new Tool(Path.of("/"), Map.of());
    private static final String SIZE = (GENERATED_OBJECTS == 0 ? 4 : 16 + GENERATED_OBJECTS / 250_000) + "G";

    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH, with which xfstests simulates a power failure. */
    private static final String SHUT_DOWN = """
            import fcntl, os, struct, sys
            for folder in sys.argv[1:]:
                assert os.path.ismount(folder), folder
                fcntl.ioctl(os.open(folder, os.O_RDONLY), 0x8004587D, struct.pack("I", 2))""";

    private final Path image;
    private final Path folder;
    private boolean mounted;
    private boolean dead;
    private boolean hanging;

    public LoopDisk(Path image, Path folder) {
        this.image = image;
        this.folder = folder;
        replace();
    }

    public static void assumeLoopDevices() {
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "cannot use loop devices");
        assumeTrue(Tool.isInstalled("mkfs.ext4"), "mkfs.ext4 is not installed (Debian: apt install e2fsprogs)");
    }

    /** Images in memory are not slowed down by the flushes of other tests. */
    public static void mountMemory(Path images) {
        TOOL.run(
                        "mount",
                        "--mkdir",
                        GENERATED_OBJECTS == 0 ? "--types=tmpfs" : "--bind",
                        GENERATED_OBJECTS == 0 ? "anvil-test" : images.toString(),
                        images.toString())
                .succeeded();
        if (GENERATED_OBJECTS > 0) {
            // Otherwise the namespaces of other nodes keep each mount, and its large image must be copied for the next.
            TOOL.run("mount", "--make-shared", images.toString()).succeeded();
        }
    }

    /** The kernel releases the images of loop devices in the background. */
    public static void unmountMemory(Path images) {
        TOOL.run("umount", "--lazy", images.toString()).succeeded();
    }

    /** Discards all that was not synced. Every further access fails until the disk is mounted again. */
    public static void cutPower(List<LoopDisk> disks) {
        List<String> command = new ArrayList<>(List.of("python3", "-c", SHUT_DOWN));
        disks.stream().filter(disk -> disk.mounted && !disk.dead).forEach(disk -> command.add(disk.folder.toString()));
        TOOL.run(command).succeeded();
    }

    public static void destroy(List<LoopDisk> disks) {
        cutPower(disks);
        disks.forEach(disk -> disk.dead = true);
    }

    public Path folder() {
        return folder;
    }

    public boolean isDead() {
        return dead;
    }

    /** Returns the kernel's counts of reads, writes and flushes. */
    public String requests() {
        String device = TOOL.run("findmnt", "-no", "MAJ:MIN", folder.toString())
                .succeeded()
                .output()
                .strip();
        return TOOL.run("awk", "{print $1, $5, $16}", "/sys/dev/block/" + device + "/stat")
                .succeeded()
                .output()
                .strip();
    }

    /** Takes all free space, as another program might. */
    public void fill() {
        String output =
                TOOL.run("env", "LC_ALL=C", "fallocate", "-l", SIZE, filler()).output();
        if (!output.contains("No space left")) {
            throw new AssertionError("the disk was not filled: " + output);
        }
    }

    public void free() {
        TOOL.run("rm", filler()).succeeded();
    }

    private String filler() {
        return folder.resolve("filler").toString();
    }

    /** Does what ext4 does after an error. It needs a moment in which no file is open for writing. */
    public void makeReadOnly() {
        await("the disk at " + folder + " is read-only")
                .untilAsserted(() ->
                        TOOL.run("mount", "-o", "remount,ro", folder.toString()).succeeded());
    }

    /** Makes all writes wait, without an error. */
    public void hang() {
        // Otherwise the command would stop the file system that contains the mount point.
        if (!mounted) {
            throw new IllegalStateException(this + " is not mounted");
        }
        TOOL.run("fsfreeze", "--freeze", folder.toString()).succeeded();
        hanging = true;
    }

    public void resume() {
        if (hanging) {
            TOOL.run("fsfreeze", "--unfreeze", folder.toString()).succeeded();
            hanging = false;
        }
    }

    /** Makes this an empty disk. It must not be mounted. */
    public void replace() {
        TOOL.run("rm", "-f", image.toString()).succeeded();
        TOOL.run("mkfs.ext4", "-q", "-m0", "-Elazy_journal_init", image.toString(), SIZE)
                .succeeded();
        dead = false;
    }

    /** A dead disk leaves its mount point empty. The journal is written only for syncs, not every five seconds. */
    public void mount() {
        TOOL.run("mkdir", "-p", folder.toString()).succeeded();
        if (!dead && !mounted) {
            leaveEarlierMounts();
            TOOL.run("mount", "-o", "loop,commit=600,noinit_itable", image.toString(), folder.toString())
                    .succeeded();
            mounted = true;
        }
    }

    /** A container that was started meanwhile keeps a copy of the last mount, which a new one would share. */
    private void leaveEarlierMounts() {
        if (!TOOL.run("losetup", "--associated", image.toString())
                .succeeded()
                .output()
                .isBlank()) {
            TOOL.run("cp", "--sparse=always", image.toString(), image + ".copy").succeeded();
            TOOL.run("mv", image + ".copy", image.toString()).succeeded();
        }
    }

    /** Killed processes keep their files open for a moment. */
    public void unmount() {
        if (mounted) {
            await("the disk at " + folder + " is unmounted")
                    .untilAsserted(() -> TOOL.run("umount", "--no-canonicalize", folder.toString())
                            .succeeded());
            mounted = false;
        }
    }

    @Override
    public String toString() {
        return image.getFileName().toString();
    }
}
