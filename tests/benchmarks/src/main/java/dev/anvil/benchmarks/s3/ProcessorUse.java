package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Divides the processor time since its creation between a store and foreign load. */
final class ProcessorUse {
    /** A measurement is void if foreign load has taken more than this share of all processors. */
    private static final double MAX_FOREIGN_SHARE = 0.1;

    private static final double TICKS_PER_SECOND = 100;
    private static final long PARENT_OF_KERNEL_THREADS = 2;

    /** Time in user mode and in the kernel. */
    private record Ticks(long user, long system) {
        static final Ticks NONE = new Ticks(0, 0);

        Ticks since(Ticks earlier) {
            return new Ticks(user - earlier.user, system - earlier.system);
        }

        long sum() {
            return user + system;
        }
    }

    private record Sample(Ticks busy, long idle, Map<Long, Ticks> processes, Set<Long> kernelThreads) {}

    /** The shares are those of all processors. They are 0 on a system without {@code /proc}. */
    record Result(double secondsOfStore, double busyShare, double foreignShare) {
        boolean isVoid() {
            return foreignShare > MAX_FOREIGN_SHARE;
        }

        String remark() {
            return isVoid()
                    ? " (void: foreign load took " + Math.round(100 * foreignShare) + " % of the processors)"
                    : "";
        }
    }

    private final Path proc;
    private final StoreProcess store;
    private final Collection<StoreProcess> compared;
    private final Sample before;

    /** @param proc the folder {@code /proc} */
    ProcessorUse(Path proc, StoreProcess store) throws IOException {
        this(proc, store, List.of());
    }

    /** @param compared the stores of the comparison, whose idle load does not make a measurement void */
    ProcessorUse(Path proc, StoreProcess store, Collection<StoreProcess> compared) throws IOException {
        this.compared = compared;
        this.proc = proc;
        this.store = store;
        this.before = sample();
    }

    /**
     * Other containers and processes that have ended show only in the total of the machine. Of that total, only the
     * user mode and the time of other virtual machines count, because the kernel also works for the store.
     */
    Result result() throws IOException {
        Sample now = sample();
        Set<Long> ofStore = store.processes().stream().map(ProcessHandle::pid).collect(Collectors.toSet());
        Set<Long> ofOthers = compared.stream()
                .flatMap(other -> other.processes().stream())
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
        Ticks busy = now.busy().since(before.busy());
        long foreign = busy.user();
        long used = 0;
        for (Map.Entry<Long, Ticks> process : now.processes().entrySet()) {
            long pid = process.getKey();
            Ticks ticks = process.getValue().since(before.processes().getOrDefault(pid, Ticks.NONE));
            if (ofStore.contains(pid)) {
                used += ticks.sum();
                foreign -= ticks.user();
            } else if (pid == ProcessHandle.current().pid() || ofOthers.contains(pid)) {
                foreign -= ticks.user();
            } else if (!now.kernelThreads().contains(pid)) {
                foreign += ticks.system();
            }
        }
        // A few ticks in a very short time prove nothing.
        double all = Math.max(TICKS_PER_SECOND, (double) busy.sum() + now.idle() - before.idle());
        return new Result(used / TICKS_PER_SECOND, busy.sum() / all, foreign / all);
    }

    /** See <a href="https://docs.kernel.org/filesystems/proc.html">the fields</a> of both kinds of file. */
    private Sample sample() throws IOException {
        if (!Files.exists(proc.resolve("stat"))) {
            return new Sample(Ticks.NONE, 0, Map.of(), Set.of());
        }
        String[] cpu = Files.readAllLines(proc.resolve("stat")).getFirst().split(" +", -1);
        Sample sample = new Sample(
                new Ticks(sum(cpu, 1, 2, 8), sum(cpu, 3, 6, 7)), sum(cpu, 4, 5), new HashMap<>(), new HashSet<>());
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            processes.forEach(process -> add(process, sample));
        }
        return sample;
    }

    private static void add(Path process, Sample sample) {
        String line;
        try {
            line = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            // The process has ended.
            return;
        }
        long pid = Long.parseLong(process.getFileName().toString());
        String[] afterName = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        // The commands that the benchmark has run are its own load.
        long user = pid == ProcessHandle.current().pid() ? sum(afterName, 11, 13) : sum(afterName, 11);
        sample.processes().put(pid, new Ticks(user, sum(afterName, 12)));
        if (sum(afterName, 1) == PARENT_OF_KERNEL_THREADS) {
            sample.kernelThreads().add(pid);
        }
    }

    private static long sum(String[] fields, int... indexes) {
        return IntStream.of(indexes)
                .mapToLong(index -> Long.parseLong(fields[index]))
                .sum();
    }
}
