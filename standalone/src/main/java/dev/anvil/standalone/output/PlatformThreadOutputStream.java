package dev.anvil.standalone.output;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Writes through to a file without blocking the carrier of a virtual thread. The drives on a hanging disk can occupy
 * all carriers but one. If the log took the last, the node could not even hand over the catalogue.
 */
final class PlatformThreadOutputStream extends OutputStream {
    private static final Executor WRITER = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("log-writer").factory());

    private final OutputStream file;

    PlatformThreadOutputStream(OutputStream file) {
        this.file = file;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        Runnable write = () -> {
            try {
                file.write(bytes, offset, length);
                file.flush();
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        };
        try {
            CompletableFuture.runAsync(write, Thread.currentThread().isVirtual() ? WRITER : Runnable::run)
                    .join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
