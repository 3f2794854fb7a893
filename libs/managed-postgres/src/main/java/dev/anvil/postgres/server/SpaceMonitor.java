package dev.anvil.postgres.server;

import dev.anvil.runtime.background.BackgroundTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the file system of PostgreSQL. While it is nearly full, the server has a setting that tells all metadata
 * services to refuse additions, also those of other nodes.
 */
final class SpaceMonitor implements AutoCloseable {
    /** As much as the drives leave free by default, so that all additions are refused at about the same time. */
    static final long LIMIT = 256L << 20;

    /** Avoids frequent changes near the limit. */
    private static final long HYSTERESIS = 32L << 20;

    /** Additions are refused without a delay before they can use the space that deletions and the next start need. */
    static final long HARD_LIMIT = SpaceReserve.HALF + SpaceReserve.SCARCE;

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(SpaceMonitor.class);

    /** Changes the settings of the running server. */
    interface Settings {
        void apply(boolean full) throws IOException, InterruptedException;
    }

    private final SpaceReserve reserve;
    private final long checksBeforeRefusal;
    private final Settings settings;
    private final BackgroundTask task;
    private volatile boolean full;
    private boolean refusing;
    private long checksWhileFull;

    /**
     * @param full the state with which the server was started
     * @param refusalDelay for how long additions are still accepted when the file system has become nearly full
     */
    SpaceMonitor(SpaceReserve reserve, boolean full, Duration refusalDelay, Settings settings) {
        this.reserve = reserve;
        this.full = full;
        this.refusing = full;
        this.checksBeforeRefusal = refusalDelay.dividedBy(INTERVAL);
        this.settings = settings;
        this.task = new BackgroundTask("postgres-disk-space", () -> {
            check();
            return INTERVAL;
        });
    }

    static boolean isFull(SpaceReserve reserve) throws IOException {
        return reserve.available() < LIMIT;
    }

    /** Thread-safe. Additions may not be refused yet. */
    boolean isFull() {
        return full;
    }

    void start() {
        task.start();
    }

    void check() throws InterruptedException {
        try {
            reserve.adjust();
            long available = reserve.available();
            full = available < (full ? LIMIT + HYSTERESIS : LIMIT);
            checksWhileFull = full ? checksWhileFull + 1 : 0;
            boolean refuses = full && (refusing || checksWhileFull > checksBeforeRefusal || available < HARD_LIMIT);
            if (refuses != refusing) {
                settings.apply(refuses);
                refusing = refuses;
                if (refuses) {
                    LOG.warn(
                            "The file system of PostgreSQL is nearly full; additions are refused until {} MB are free",
                            (LIMIT + HYSTERESIS) >> 20);
                } else {
                    LOG.info("The file system of PostgreSQL has enough free space again");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        task.close();
    }
}
