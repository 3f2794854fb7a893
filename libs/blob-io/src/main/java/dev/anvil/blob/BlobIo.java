package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoding;
import dev.anvil.model.Urgency;
import java.time.Duration;
import java.time.InstantSource;

/**
 * Creates the readers, writers and rewriters of blobs. Use one instance per process, because its statistics about slow
 * drives serve all reads.
 */
public final class BlobIo {
    /** Nodes delay background reads on purpose, and reading other shards instead would only add load. */
    private static final Duration BACKGROUND_HEDGE = Duration.ofSeconds(2);

    private final BlobWriter writer;
    private final BlobReader reader;
    private final BlobRewriter rewriter;
    private final BlobIoContext context;
    private final InstantSource clock;

    /** @param buffers the buffer pool, which is shared with the drives */
    public BlobIo(
            DrivesClient drives,
            ErasureCoding coding,
            BlobIoSettings settings,
            BufferPool buffers,
            InstantSource clock) {
        this(drives, coding, settings, buffers, clock, Urgency.CLIENT, new BlobIoStatistics());
    }

    private BlobIo(
            DrivesClient drives,
            ErasureCoding coding,
            BlobIoSettings settings,
            BufferPool buffers,
            InstantSource clock,
            Urgency urgency,
            BlobIoStatistics statistics) {
        this.clock = clock;
        this.context = new BlobIoContext(
                drives,
                coding,
                settings,
                buffers,
                urgency == Urgency.CLIENT
                        ? new HedgeDelay(settings.minHedge(), settings.maxHedge())
                        : new HedgeDelay(BACKGROUND_HEDGE, BACKGROUND_HEDGE),
                new HedgeBudget(),
                new SlowDriveTracker(),
                new HangingDrives(drives),
                statistics);
        this.reader = new BlobReader(context);
        this.writer = new BlobWriter(context, reader);
        this.rewriter = new StripedRewriter(reader, writer, context, clock);
    }

    /** Creates an instance whose calls have this urgency. It shares the buffers and the statistics. */
    public BlobIo at(Urgency urgency) {
        DrivesClient drives = context.drives().at(urgency);
        return new BlobIo(
                drives, context.coding(), context.settings(), context.buffers(), clock, urgency, statistics());
    }

    public BlobWriter writer() {
        return writer;
    }

    public BlobReader reader() {
        return reader;
    }

    public BlobRewriter rewriter() {
        return rewriter;
    }

    public BlobIoStatistics statistics() {
        return context.statistics();
    }
}
