package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoderFactory;

/** The components that all reads and writes share. */
record SharedComponents(
        DrivesClient drives,
        ErasureCoderFactory coding,
        BlobIoSettings settings,
        BufferPool buffers,
        HedgeDelay hedgeDelay,
        HedgeBudget hedgeBudget,
        SlowDrives slowDrives,
        BlobIoStatistics statistics) {}
