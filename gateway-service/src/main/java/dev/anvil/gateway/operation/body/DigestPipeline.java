package dev.anvil.gateway.operation.body;

import java.io.IOException;
import java.util.List;

/** Passes the bytes of a body to its digests, either directly or on other threads. */
interface DigestPipeline extends AutoCloseable {
    void update(byte[] bytes, int offset, int length) throws IOException;

    void endChunk(String signature) throws IOException;

    /** Waits until all digests have processed all bytes. Throws the failure of a digest if there was one. */
    void complete() throws IOException;

    /** Releases threads and buffers, also if the work is not complete. */
    @Override
    void close();

    /** For bodies that are too small to justify another thread. */
    static DigestPipeline inline(List<Digest> digests) {
        return new DigestPipeline() {
            @Override
            public void update(byte[] bytes, int offset, int length) {
                digests.forEach(digest -> digest.update(bytes, offset, length));
            }

            @Override
            public void endChunk(String signature) {
                digests.forEach(digest -> digest.endChunk(signature));
            }

            @Override
            public void complete() {}

            @Override
            public void close() {}
        };
    }
}
