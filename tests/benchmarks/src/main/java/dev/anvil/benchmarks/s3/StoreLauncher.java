package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts the stores of a comparison by name, in temporary folders, and removes them again. */
final class StoreLauncher {
    static final String ANVIL = "Anvil";

    private final String anvil;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, String> programs = new LinkedHashMap<>();
    private final Path folder;
    private final List<Path> disks;
    private final Map<String, StoreProcess> running = new HashMap<>();
    private final List<ModelledDisk> models = new ArrayList<>();
    private boolean closed;

    /**
     * @param anvil the command {@code anvil}
     * @param path the folders in which the programs of the rivals are searched; missing ones are left out
     * @param disks a folder for each drive, or none if the drives are in the folder of their store
     */
    StoreLauncher(String anvil, String path, List<String> rivals, Path parent, List<Path> disks) throws IOException {
        this.anvil = anvil;
        variables.put("PATH", path);
        rivals.stream()
                .filter(program -> RivalStoreProcess.isOnPath(program, path))
                .forEach(program -> programs.put(RivalStoreProcess.productOf(program), program));
        Path created = Files.createTempDirectory(parent, "anvil-bench-");
        this.folder = created;
        this.disks = disks.stream()
                .map(disk -> disk.toAbsolutePath().resolve(created.getFileName()))
                .toList();
    }

    List<String> rivals() {
        return List.copyOf(programs.keySet());
    }

    void useClusterNetwork(Duration roundTrip) throws IOException, InterruptedException {
        variables.put(RivalStoreProcess.NODE_ADDRESS, ClusterNetwork.enter(roundTrip));
    }

    void useTls() throws IOException, InterruptedException {
        String address = variables.getOrDefault(RivalStoreProcess.NODE_ADDRESS, "127.0.0.1");
        variables.putAll(BenchCertificate.create(folder.resolve("certificates"), address));
    }

    boolean hasRealDisks() {
        return !disks.isEmpty();
    }

    /** Mounts modelled disks for the next store. They are removed with it. */
    synchronized List<DiskModel> mountModels() throws IOException, InterruptedException {
        for (int number = 1; number <= StoreProcess.DRIVES; number++) {
            models.add(ModelledDisk.mount(folderOf("disk" + number)));
        }
        return models.stream().map(ModelledDisk::model).toList();
    }

    private List<Path> currentDisks() {
        return hasRealDisks()
                ? disks
                : models.stream().map(ModelledDisk::folder).toList();
    }

    /** Builds Anvil and records the training run of its JVM, so that neither is part of a measurement. */
    synchronized void prepareAnvil() throws IOException, InterruptedException {
        startAnvil(Map.of());
        remove(ANVIL);
    }

    /** Starts the store with the data that it had when it was stopped, if any. */
    synchronized StoreProcess start(String name) throws IOException, InterruptedException {
        return name.equals(ANVIL)
                ? startAnvil(Map.of())
                : register(name, RivalStoreProcess.start(program(name), variables, folderOf(name), drivesOf(name)));
    }

    private synchronized AnvilProcess startAnvil(Map<String, String> settings)
            throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(settings);
        return register(ANVIL, AnvilProcess.start(anvil, folderOf(ANVIL), drivesOf(ANVIL), all));
    }

    /** Starts the store, and waits until it accepts objects and has its full redundancy. */
    StoreProcess startReady(String name, Map<String, String> settingsOfAnvil) throws IOException, InterruptedException {
        StoreProcess store = name.equals(ANVIL) ? startAnvil(settingsOfAnvil) : start(name);
        awaitRedundancy(store);
        StartTimer.awaitWritable(store);
        return store;
    }

    Optional<RepairableStore> repairable(String name, StoreProcess store) throws IOException {
        if (store instanceof AnvilProcess instance) {
            return Optional.of(new RepairableAnvil(instance));
        }
        return program(name).equals("minio")
                ? Optional.of(new RepairableMinio(folderOf(name).resolve("log")))
                : Optional.empty();
    }

    synchronized StoreProcess startEphemeralAnvil() throws IOException, InterruptedException {
        requireOpen();
        return register(ANVIL, AnvilProcess.startEphemeral(anvil));
    }

    synchronized StoreProcess startCluster(String name) throws IOException, InterruptedException {
        return register(
                name,
                name.equals(ANVIL)
                        ? AnvilProcess.startCluster(anvil, folderOf(name), variables)
                        : RivalStoreProcess.startCluster(program(name), variables, folderOf(name)));
    }

    /** Starts the jars that the command {@code anvil} of a checkout has built. */
    synchronized StoreProcess startServices() throws IOException, InterruptedException {
        Path root = Path.of(Shell.run("readlink -f \"$(command -v \"$1\")\"", anvil))
                .resolveSibling("");
        if (!Files.exists(root.resolve("gateway-service/target/gateway-service.jar"))) {
            throw new IOException("the separate services need a checkout, and " + root + " is none");
        }
        return register(ANVIL, RivalStoreProcess.startServices(root, variables, folderOf(ANVIL)));
    }

    /** With separate disks, Anvil copies its catalogue to three of them in the background. */
    void awaitRedundancy(StoreProcess store) throws IOException, InterruptedException {
        if (!currentDisks().isEmpty() && store instanceof AnvilProcess instance) {
            instance.awaitStandbys();
        }
    }

    private <S extends StoreProcess> S register(String name, S store) {
        running.put(name, store);
        return store;
    }

    private String program(String name) {
        return Objects.requireNonNull(programs.get(name), name);
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the comparison was interrupted");
        }
    }

    private Path folderOf(String name) throws IOException {
        requireOpen();
        return folder.resolve(name);
    }

    List<Path> drivesOf(String name) throws IOException {
        List<Path> drives = new ArrayList<>();
        for (Path disk : currentDisks()) {
            drives.add(Files.createDirectories(disk.resolve(name)));
        }
        return drives;
    }

    /** Returns all folders in which the store has files. */
    List<Path> foldersOf(String name) {
        return roots().stream().map(root -> root.resolve(name)).toList();
    }

    private List<Path> roots() {
        return Stream.concat(Stream.of(folder), disks.stream()).toList();
    }

    /** Ends the store and deletes its data. */
    synchronized void remove(String name) throws IOException, InterruptedException {
        StoreProcess store = running.remove(name);
        models.forEach(disk -> disk.model().setSlowdown(0));
        if (store != null) {
            store.setPaused(false);
            store.close();
            for (Path data : foldersOf(name)) {
                StoreProcess.deleteFolder(data);
            }
        }
        AnvilProcess.stopAll(anvil, folder.resolve(name));
        while (!models.isEmpty()) {
            models.removeLast().unmount();
        }
    }

    /** For a shutdown hook, which may run at any time. */
    synchronized void interrupt(Consumer<String> messages) {
        if (!closed) {
            messages.accept("interrupted by a signal: the stores are removed, so the running measurement fails");
        }
        close(messages);
    }

    /** Removes all stores, even if some of them fail. */
    synchronized void close(Consumer<String> problems) {
        closed = true;
        try {
            for (String name : List.copyOf(running.keySet())) {
                try {
                    remove(name);
                } catch (IOException e) {
                    problems.accept(name + " cannot be removed: " + e.getMessage());
                }
            }
            // A failed start leaves nodes or disks without a running store.
            remove(ANVIL);
            for (Path root : roots()) {
                StoreProcess.deleteFolder(root);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            problems.accept("cannot delete " + folder + ": " + e.getMessage());
        }
    }
}
