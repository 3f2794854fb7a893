package dev.anvil.gateway.operation.content;

import dev.anvil.model.io.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Converts written data to an input stream. A producer on a thread of its own writes up to {@link #MAX_BLOCKS_AHEAD}
 * blocks ahead of the reader. A failure of the producer is thrown by every further read, and closing the stream stops
 * the producer.
 */
final class ContentPipe {
    private static final int MAX_BLOCKS_AHEAD = 4;

    /** Writes the data. */
    @FunctionalInterface
    interface Producer {
        void writeTo(OutputStream out) throws IOException;
    }

    private sealed interface Event {
        @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
        record Bytes(byte[] bytes) implements Event {}

        record End(@Nullable Throwable failure) implements Event {}
    }

    private final BlockingQueue<Event> events = new ArrayBlockingQueue<>(MAX_BLOCKS_AHEAD);
    private final Source source = new Source();
    private @Nullable Thread producerThread;

    /** Starts the producer and returns the stream. */
    static InputStream start(Producer producer) {
        ContentPipe pipe = new ContentPipe();
        pipe.produce(producer);
        return pipe.source;
    }

    private void produce(Producer producer) {
        producerThread = Thread.ofVirtual().name("block-pipe").start(() -> {
            Throwable failure = null;
            try {
                producer.writeTo(new Sink());
            } catch (Throwable e) {
                // Includes Errors, otherwise the reader would wait forever.
                failure = e;
            }
            try {
                events.put(new Event.End(failure));
            } catch (InterruptedException _) {
                // The reader is closed and does not need the end event.
                Thread.currentThread().interrupt();
            }
        });
    }

    private final class Sink extends OutputStream implements WritableByteChannel {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            write(ByteBuffer.wrap(bytes, offset, length));
        }

        @Override
        public int write(ByteBuffer bytes) throws IOException {
            // The memory is reused after this call.
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            try {
                events.put(new Event.Bytes(copy));
            } catch (InterruptedException _) {
                throw interrupted();
            }
            return copy.length;
        }

        @Override
        public boolean isOpen() {
            return true;
        }
    }

    private final class Source extends BulkInputStream {
        private byte[] block = new byte[0];
        private int position;
        private Event.@Nullable End end;

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            while (position == block.length) {
                if (end != null) {
                    throwIfFailed(end.failure());
                    return -1;
                }
                awaitEvent();
            }
            int count = Math.min(length, block.length - position);
            System.arraycopy(block, position, bytes, offset, count);
            position += count;
            return count;
        }

        @Override
        public void close() {
            // The interrupted producer sends no end, for which a further read would wait forever.
            end = new Event.End(new IOException("the stream is closed"));
            if (producerThread != null) {
                producerThread.interrupt();
            }
        }

        private void awaitEvent() throws IOException {
            try {
                switch (events.take()) {
                    case Event.Bytes event -> {
                        block = event.bytes();
                        position = 0;
                    }
                    case Event.End event -> end = event;
                }
            } catch (InterruptedException _) {
                throw interrupted();
            }
        }

        private static void throwIfFailed(@Nullable Throwable failure) throws IOException {
            if (failure instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (failure != null) {
                throw new IOException("cannot read the content", failure);
            }
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while waiting for content");
    }
}
