package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoderFactory;

/** The components that all reads and writes share. */
record BlobIoComponents(
        DrivesClient drives,
        ErasureCoderFactory coding,
        BlobIoSettings settings,
        BufferPool buffers,
        HedgeDelay hedgeDelay,
        HedgeBudget hedgeBudget,
        SlowDriveTracker slowDrives,
        BlobIoStatistics statistics) {}
