package dev.anvil.postgres.server;

import dev.anvil.runtime.memory.MachineBudget;
import java.io.File;
import java.util.stream.Stream;

/** The settings of a primary that follow its part of the memory and the cores (ADR 27). */
final class ServerSizing {
    private static final long MIN_BUFFERS_MIB = 64;
    private static final int VACUUM_WORKERS = 3;
    private static final long MIN_LOG_MIB = 1024;

    /** A longer log means fewer checkpoints and page images, but a start after a crash has to replay it. */
    private static final long MAX_LOG_MIB = 4096;

    private ServerSizing() {}

    static String settingsFor(PostgresFolder folder) {
        return settings(
                MachineBudget.ofThisProcess().postgresBytes() >> 20,
                bytesIn(folder.data().resolve("base").toFile()) >> 20,
                folder.root().toFile().getUsableSpace() >> 20,
                Runtime.getRuntime().availableProcessors());
    }

    /** Unused buffers cost memory for their descriptors too, so a small catalogue gets only some room to grow. */
    static String settings(long budgetMib, long catalogueMib, long freeMib, int cores) {
        long buffers = Math.clamp(2 * catalogueMib, budgetMib / 32, budgetMib * 3 / 4);
        return """

                shared_buffers = %dMB
                max_wal_size = %dMB
                maintenance_work_mem = %dMB
                autovacuum_vacuum_cost_limit = %d""".formatted(
                        Math.max(MIN_BUFFERS_MIB, buffers),
                        Math.clamp(Math.min(buffers, freeMib / 8), MIN_LOG_MIB, MAX_LOG_MIB),
                        Math.clamp(budgetMib / 4 / VACUUM_WORKERS, 16, 1024),
                        Math.clamp(100L * cores, 200, 2000));
    }

    /** Files that do not exist yet, or are deleted meanwhile, count as empty. */
    private static long bytesIn(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(ServerSizing::bytesIn).sum();
    }
}
