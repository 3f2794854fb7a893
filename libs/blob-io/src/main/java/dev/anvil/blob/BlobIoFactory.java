package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoderFactory;
import java.time.InstantSource;

/**
 * Creates the readers, writers and repairers of blobs. Use one instance per process, because its statistics about slow
 * drives serve all reads.
 */
public final class BlobIoFactory {
    private final BlobWriter writer;
    private final BlobReader reader;
    private final BlobRepairer repairer;
    private final BlobRewriter rewriter;
    private final BlobIoStatistics statistics = new BlobIoStatistics();

    /** @param buffers the buffer pool, which is shared with the drives */
    public BlobIoFactory(
            DrivesClient drives,
            ErasureCoderFactory coding,
            BlobIoSettings settings,
            BufferPool buffers,
            InstantSource clock) {
        BlobIoComponents shared = new BlobIoComponents(
                drives,
                coding,
                settings,
                buffers,
                new HedgeDelay(settings.minHedge(), settings.maxHedge()),
                new HedgeBudget(),
                new SlowDriveTracker(),
                new HangingDrives(drives),
                statistics);
        this.reader = new BlobReader(shared);
        this.writer = new BlobWriter(shared, reader);
        this.repairer = new StripedRepairer(shared, clock);
        this.rewriter = new StripedRewriter(reader, writer, shared, clock);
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
