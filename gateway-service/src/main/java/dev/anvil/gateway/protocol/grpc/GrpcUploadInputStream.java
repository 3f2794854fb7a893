package dev.anvil.gateway.protocol.grpc;

import com.google.protobuf.ByteString;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.model.io.BulkInputStream;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The messages of an upload: first its metadata, then the chunks as an input stream. It requests another chunk when it
 * has little data left, so an upload buffers at most {@link #READ_AHEAD_BYTES} and one chunk.
 */
final class GrpcUploadInputStream extends BulkInputStream {
    private static final int READ_AHEAD_BYTES = 1 << 20;
    /** The overhead of a message in memory. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int MAX_CHUNK_BYTES = 4 << 20;
    private static final Duration RECEIVE_TIMEOUT = Duration.ofMinutes(2);

    private sealed interface Event {
        record Failure(String message) implements Event {}

        /** The upload ends in favour of another request. */
        record Evicted() implements Event {}
    }

    private sealed interface Message extends Event {
        record Metadata(ObjectMetadata metadata) implements Message {}

        record Chunk(ByteString bytes) implements Message {}

        record End() implements Message {}
    }

    /** Bounded, because a message arrives only after it was requested. */
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    private final Runnable requestMessage;
    private final SlowTransferDetector transfer;
    private @Nullable Long declaredLength;
    private int bufferedBytes;
    private boolean requestPending;
    private ByteString chunk = ByteString.EMPTY;
    private int position;
    private long receivedBytes;
    private boolean ended;

    GrpcUploadInputStream(
            Runnable requestMessage, Function<SlowTransferDetector.Connection, SlowTransferDetector> transfers) {
        this.requestMessage = requestMessage;
        this.transfer = transfers.apply(_ -> events.add(new Event.Evicted()));
    }

    SlowTransferDetector transfer() {
        return transfer;
    }

    /** Requests and returns the metadata. */
    ObjectMetadata begin() throws IOException {
        requestUnlessFull(0);
        if (!(nextMessage() instanceof Message.Metadata(ObjectMetadata metadata))) {
            throw ServiceFailure.invalid("the first message of an upload must be its metadata");
        }
        declaredLength = metadata.hasContentLength() ? metadata.getContentLength() : null;
        return metadata;
    }

    private void requestUnlessFull(int change) {
        synchronized (this) {
            bufferedBytes += change;
            if (requestPending || bufferedBytes > READ_AHEAD_BYTES) {
                return;
            }
            requestPending = true;
        }
        requestMessage.run();
    }

    void add(PutObjectRequest message) {
        ByteString bytes = message.getChunk();
        events.add(
                switch (message.getDataCase()) {
                    case METADATA -> new Message.Metadata(message.getMetadata());
                    case CHUNK ->
                        bytes.size() > MAX_CHUNK_BYTES
                                ? new Event.Failure("a chunk has at most " + MAX_CHUNK_BYTES + " bytes")
                                : new Message.Chunk(bytes);
                    case DATA_NOT_SET -> new Event.Failure("empty message");
                });
        synchronized (this) {
            requestPending = false;
        }
        requestUnlessFull((message.hasChunk() ? bytes.size() : message.getSerializedSize()) + OVERHEAD_BYTES);
    }

    void end() {
        events.add(new Message.End());
    }

    void fail(String message) {
        events.add(new Event.Failure(message));
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (position == chunk.size() && !ended) {
            receiveNext();
        }
        if (position == chunk.size()) {
            return -1;
        }
        int copied = Math.min(length, chunk.size() - position);
        chunk.copyTo(bytes, position, offset, copied);
        position += copied;
        if (position == chunk.size()) {
            releaseChunk();
        }
        return copied;
    }

    private void releaseChunk() {
        int size = chunk.size();
        chunk = ByteString.EMPTY;
        position = 0;
        requestUnlessFull(-size - OVERHEAD_BYTES);
    }

    private void receiveNext() throws IOException {
        switch (nextMessage()) {
            case Message.Metadata _ -> throw ServiceFailure.invalid("the metadata was sent twice");
            case Message.Chunk received -> {
                chunk = received.bytes();
                position = 0;
                receivedBytes += chunk.size();
                requireAtMostDeclaredLength();
                if (chunk.isEmpty()) {
                    releaseChunk();
                }
            }
            case Message.End _ -> {
                ended = true;
                requireDeclaredLength();
            }
        }
    }

    private Message nextMessage() throws IOException {
        transfer.startWait();
        try {
            Event event = events.poll(RECEIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            // SlowUploadStreamTracer has counted the bytes.
            transfer.endWait(0);
            if (transfer.isTooSlow()) {
                throw ServiceFailure.invalid("the client sends the upload too slowly");
            }
            return switch (event) {
                case null ->
                    throw ServiceFailure.invalid("no data received for " + RECEIVE_TIMEOUT.toSeconds() + " seconds");
                case Event.Failure failure -> throw ServiceFailure.invalid(failure.message());
                case Event.Evicted _ -> throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
                case Message message -> message;
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a chunk");
        }
    }

    private void requireAtMostDeclaredLength() {
        if (declaredLength != null && receivedBytes > declaredLength) {
            throw ServiceFailure.invalid("received more than the declared " + declaredLength + " bytes");
        }
    }

    private void requireDeclaredLength() {
        if (declaredLength != null && receivedBytes != declaredLength) {
            throw ServiceFailure.invalid(receivedBytes + " bytes received, but " + declaredLength + " were declared");
        }
    }
}
