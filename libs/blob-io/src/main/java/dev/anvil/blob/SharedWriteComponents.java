package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoderFactory;

/** The components that all writes share. */
record SharedWriteComponents(
        DrivesClient drives,
        ErasureCoderFactory coding,
        BlobIoSettings settings,
        BufferPool buffers,
        BlobIoStatistics statistics) {}
