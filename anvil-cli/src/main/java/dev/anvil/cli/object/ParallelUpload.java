package dev.anvil.cli.object;

import dev.anvil.api.v1.UploadedPart;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.ObjectServiceClient;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.io.BulkInputStream;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Uploads the parts of a file in parallel, and resumes an interrupted upload. */
final class ParallelUpload {
    private static final Retry PART_RETRY = Retry.of(
            "part",
            RetryConfig.custom()
                    .maxAttempts(4)
                    .intervalFunction(IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(1), 2))
                    .retryOnException(failure -> failure instanceof StatusRuntimeException e
                            && (e.getStatus().getCode() == Status.Code.UNAVAILABLE || SlowDownRetry.isThrottled(e)))
                    .build());
    private static final int CHUNK_BYTES = 256 << 10;

    private final ObjectServiceClient objects;
    private final TransferLocation.Remote target;
    private final TransferItem.LocalFile source;
    private final UploadPartSizes sizes;
    private final int parallelism;
    private final Semaphore streams;
    private final ProgressBar progress;

    ParallelUpload(
            ObjectServiceClient objects,
            TransferLocation.Remote target,
            TransferItem.LocalFile source,
            UploadPartSizes sizes,
            int parallelism,
            Semaphore streams,
            ProgressBar progress) {
        this.objects = objects;
        this.target = target;
        this.source = source;
        this.sizes = sizes;
        this.parallelism = parallelism;
        this.streams = streams;
        this.progress = progress;
    }

    /** Returns the parts that the server has, or empty if it does not know the upload. */
    Optional<Map<Integer, UploadedPart>> uploadedParts(String uploadId) {
        try {
            return Optional.of(objects.parts(target.bucket(), target.key(), uploadId));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the entity tag of the object. */
    String run(String uploadId, Map<Integer, UploadedPart> uploadedParts) throws IOException, InterruptedException {
        List<UploadedPart> completed = new ArrayList<>();
        try (FileChannel file = FileChannel.open(source.path(), StandardOpenOption.READ);
                ExecutorService executor = Executors.newFixedThreadPool(parallelism)) {
            List<Future<UploadedPart>> parts = new ArrayList<>();
            for (int part = 1; part <= sizes.parts(); part++) {
                int number = part;
                UploadedPart uploaded = uploadedParts.get(number);
                if (uploaded != null && uploaded.getSize() == sizes.length(number)) {
                    progress.resume(uploaded.getSize());
                    parts.add(CompletableFuture.completedFuture(uploaded));
                } else {
                    parts.add(executor.submit(() -> put(file, uploadId, number)));
                }
            }
            try {
                for (Future<UploadedPart> part : parts) {
                    completed.add(part.get());
                }
            } catch (ExecutionException e) {
                throw resumableFailure(e.getCause() == null ? e : e.getCause());
            } finally {
                // After a failure or an interrupt, closing the executor must not wait for the remaining parts.
                executor.shutdownNow();
            }
        }
        source.requireUnchanged();
        return SlowDownRetry.call(() -> objects.completeUpload(target.bucket(), target.key(), uploadId, completed));
    }

    private UploadedPart put(FileChannel file, String uploadId, int number) throws IOException, InterruptedException {
        streams.acquire();
        try {
            return putWithRetries(file, uploadId, number);
        } finally {
            streams.release();
        }
    }

    private UploadedPart putWithRetries(FileChannel file, String uploadId, int number)
            throws IOException, InterruptedException {
        return SlowDownRetry.call(PART_RETRY, () -> {
            AtomicLong attemptBytes = new AtomicLong();
            try (InputStream body = new FileSection(file, sizes.offset(number), sizes.length(number))) {
                LongConsumer sent = bytes -> {
                    attemptBytes.addAndGet(bytes);
                    progress.accept(bytes);
                };
                return objects.putPart(
                        target.bucket(), target.key(), uploadId, number, body, sizes.length(number), sent);
            } catch (StatusRuntimeException e) {
                progress.accept(-attemptBytes.get());
                throw e;
            }
        });
    }

    private static CommandFailure resumableFailure(Throwable cause) {
        return new CommandFailure(
                "the upload was interrupted (" + ErrorMessageFormatter.of(cause)
                        + "); run the same command again to continue",
                cause);
    }

    /** A section of a file that several threads read. */
    private static final class FileSection extends BulkInputStream {
        private final FileChannel file;
        private final long end;
        private long position;

        FileSection(FileChannel file, long offset, long length) {
            this.file = file;
            this.position = offset;
            this.end = offset + length;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (position == end) {
                return -1;
            }
            int count = (int) Math.min(Math.min(length, CHUNK_BYTES), end - position);
            int read = file.read(ByteBuffer.wrap(bytes, offset, count), position);
            if (read < 0) {
                throw new IOException("the file was truncated while it was read");
            }
            position += read;
            return read;
        }
    }
}
