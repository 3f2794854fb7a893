package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoding;
import java.time.InstantSource;

/**
 * Creates the readers, writers and repairers of blobs. Use one instance per process, because its statistics about slow
 * drives serve all reads.
 */
public final class BlobIo {
    private final BlobWriter writer;
    private final BlobReader reader;
    private final BlobRepairer repairer;
    private final BlobRewriter rewriter;
    private final BlobIoStatistics statistics = new BlobIoStatistics();

    /** @param buffers the buffer pool, which is shared with the drives */
    public BlobIo(
            DrivesClient drives,
            ErasureCoding coding,
            BlobIoSettings settings,
            BufferPool buffers,
            InstantSource clock) {
        BlobIoContext context = new BlobIoContext(
                drives,
                coding,
                settings,
                buffers,
                new HedgeDelay(settings.minHedge(), settings.maxHedge()),
                new HedgeBudget(),
                new SlowDriveTracker(),
                new HangingDrives(drives),
                statistics);
        this.reader = new BlobReader(context);
        this.writer = new BlobWriter(context, reader);
        this.repairer = new StripedRepairer(context, clock);
        this.rewriter = new StripedRewriter(reader, writer, context, clock);
    }

    public BlobWriter writer() {
        return writer;
    }

    public BlobReader reader() {
        return reader;
    }

    public BlobRepairer repairer() {
        return repairer;
    }

    public BlobRewriter rewriter() {
        return rewriter;
    }

    public BlobIoStatistics statistics() {
        return statistics;
    }
}
