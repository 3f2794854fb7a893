package dev.anvil.gateway.protocol.http;

import dev.anvil.s3.http.CpuTimeSlicer;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The document of a response, which reserves its memory while it grows. Nothing is sent before the document is
 * complete, so a client that does not read it keeps only reserved memory, and a refusal is an ordinary error.
 */
final class ResponseBuffer extends OutputStream {
    private static final int MAX_CHUNK_BYTES = 64 << 10;

    /** Ordinary listings are smaller, and are written without pauses. */
    private static final int LARGE_BYTES = 512 << 10;

    private final CpuTimeSlicer slice = new CpuTimeSlicer();
    private final LongConsumer reservation;
    private final List<byte[]> chunks = new ArrayList<>();
    private long size;

    /** @param reservation receives the size that the document is about to have, and throws to refuse it */
    ResponseBuffer(LongConsumer reservation) {
        this.reservation = reservation;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (size > LARGE_BYTES) {
            slice.pauseIfOver();
        }
        long before = System.nanoTime();
        reservation.accept(size + length);
        slice.exclude(System.nanoTime() - before);
        size += length;
        int end = offset + length;
        for (int start = offset; start < end; start += MAX_CHUNK_BYTES) {
            chunks.add(Arrays.copyOfRange(bytes, start, Math.min(end, start + MAX_CHUNK_BYTES)));
        }
    }

    long size() {
        return size;
    }

    List<byte[]> chunks() {
        return chunks;
    }
}
