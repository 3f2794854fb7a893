package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.content.PacedOutput;
import dev.anvil.gateway.protocol.http.server.Exchange;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The body of a streamed response. Small writes are collected, so that a short body leaves as a whole with its head.
 * Larger ones are sent from the buffers of the caller.
 *
 * <p>A download uses the methods of {@link PacedOutput} instead, so that a slow client does not hold a permit:
 *
 * <ol>
 *   <li>{@link #offer} sends units for as long as the {@link TransferPace} allows. If the client has not taken them by
 *       then, the stream copies at most the rest of one unit, and the caller releases its buffers.
 *   <li>{@link #awaitClient} parks the download, sends the copy, and takes a permit again. If there is no spare
 *       capacity for parking, it sends the copy with the permit.
 *   <li>The caller reads the following bytes from the drives again.
 * </ol>
 *
 * <p>Only the thread of the request uses the stream.
 */
final class ResponseBodyOutputStream extends OutputStream implements WritableByteChannel, PacedOutput {
    /**
     * A parked download keeps up to this many unsent bytes even if memory is short. Attempts to send them show whether
     * the client still reads.
     */
    private static final int MIN_KEPT_BYTES = 32 << 10;

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(6);

    /**
     * The pause after a write that sent nothing. When Linux has used up its memory for TCP, it reports sockets as
     * writable that accept nothing.
     */
    private static final Duration FUTILE_ATTEMPT_PAUSE = Duration.ofSeconds(1);

    /** The pause of a download is limited, because it keeps the content of a deleted object on the drives. */
    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    private static final byte[] NONE = {};

    private final Exchange exchange;
    private final ResponseWriter writer;
    private final HttpRequestState state;
    private final SlowTransferDetector transfer;
    private final long length;
    private final TransferPace pace = new TransferPace();

    private byte[] collected = NONE;
    private int collectedBytes;
    private byte[] kept = NONE;
    private long sentSinceWait;
    private int largestUnit;

    /** @param length may be {@link S3Response#UNKNOWN_LENGTH} */
    ResponseBodyOutputStream(Exchange exchange, ResponseWriter writer, HttpRequestState state, long length) {
        this.exchange = exchange;
        this.writer = writer;
        this.state = state;
        this.transfer = state.transfer();
        this.length = length;
    }

    @Override
    public void requireSpareCapacity() {
        state.permit().requireSpareCapacity();
    }

    @Override
    public boolean isUnderMemoryPressure() {
        return state.permit().isUnderMemoryPressure();
    }

    @Override
    public boolean offer(ByteBuffer[] units) throws IOException {
        if (length <= ResponseWriter.MAX_WHOLE_BYTES) {
            for (ByteBuffer unit : units) {
                var _ = write(unit);
            }
            return true;
        }
        if (collectedBytes > 0) {
            flush();
        }
        begin();
        for (ByteBuffer unit : units) {
            largestUnit = Math.max(largestUnit, unit.remaining());
            sentSinceWait += unit.remaining();
        }
        if (sentSinceWait > MIN_KEPT_BYTES && isUnderMemoryPressure()) {
            exchange.limitBuffers(transfer);
        }
        Admission.Permit permit = state.permit();
        boolean sent;
        do {
            long bytesBefore = exchange.sentBytes();
            long waitedBefore = exchange.waitedNanos();
            sent = exchange.trySend(units, Math.max(0, pace.nanosUntilParking(permit)), transfer);
            pace.waited(exchange.waitedNanos() - waitedBefore);
            pace.transferred(Math.toIntExact(exchange.sentBytes() - bytesBefore));
        } while (!sent && pace.nanosUntilParking(permit) > 0);
        if (!sent) {
            keepRestOfUnit(units, permit.hasAmpleMemory() ? Integer.MAX_VALUE : MIN_KEPT_BYTES);
        }
        // The download of a slow client is parked before its socket is full. Otherwise the next unit would be read from
        // the drives, sent only in part, and read again later.
        boolean filled = pace.wasSlow() && exchange.isLimited() && sentSinceWait + largestUnit > Exchange.REFILL_BYTES;
        return sent && (!filled || exchange.sentBytes() == length);
    }

    private void keepRestOfUnit(ByteBuffer[] units, int maxBytes) {
        for (ByteBuffer unit : units) {
            if (unit.hasRemaining()) {
                kept = new byte[Math.min(unit.remaining(), maxBytes)];
                unit.get(kept);
                return;
            }
        }
    }

    @Override
    public void awaitClient(long heldBytes) throws IOException {
        Admission.Permit permit = state.permit();
        ByteBuffer[] rest = {ByteBuffer.wrap(kept)};
        kept = NONE;
        sentSinceWait = 0;
        if (!permit.park(heldBytes + rest[0].capacity() + exchange.unsentBytes())) {
            exchange.send(rest, transfer);
            return;
        }
        long start = System.nanoTime();
        for (boolean sent = false; !sent; ) {
            if (System.nanoTime() - start > MAX_PAUSE.toNanos()) {
                throw new SocketTimeoutException("the client has paused for more than " + MAX_PAUSE);
            }
            boolean reported = exchange.awaitDrained(PROBE_INTERVAL, transfer);
            int before = rest[0].remaining();
            sent = exchange.trySend(rest, 0, transfer);
            if (reported && !sent && rest[0].remaining() == before) {
                exchange.pause(FUTILE_ATTEMPT_PAUSE, transfer);
            }
        }
        pace.resume(permit, start);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int count = bytes.remaining();
        if (collectedBytes + count > ResponseWriter.MAX_WHOLE_BYTES) {
            send(bytes);
            return count;
        }
        if (collectedBytes + count > collected.length) {
            int doubled = Math.min(2 * collected.length, ResponseWriter.MAX_WHOLE_BYTES);
            collected = Arrays.copyOf(collected, Math.max(collectedBytes + count, doubled));
        }
        bytes.get(collected, collectedBytes, count);
        collectedBytes += count;
        return count;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        var _ = write(ByteBuffer.wrap(bytes, offset, count));
    }

    @Override
    public void flush() throws IOException {
        send(ByteBuffer.wrap(NONE));
    }

    private void send(ByteBuffer bytes) throws IOException {
        begin();
        exchange.send(new ByteBuffer[] {ByteBuffer.wrap(collected, 0, collectedBytes), bytes}, transfer);
        collected = NONE;
        collectedBytes = 0;
    }

    private void begin() {
        if (!exchange.hasBegun()) {
            writer.begin(length);
        }
    }

    /** Ends the body after its last write. */
    void finish() throws IOException {
        if (!exchange.hasBegun() && (length == collectedBytes || length == S3Response.UNKNOWN_LENGTH)) {
            byte[] body = collected.length == collectedBytes ? collected : Arrays.copyOf(collected, collectedBytes);
            writer.respond(collectedBytes, null, List.of(body));
            return;
        }
        if (collectedBytes > 0 || !exchange.hasBegun()) {
            flush();
        }
        exchange.end(transfer);
    }

    @Override
    public boolean isOpen() {
        return true;
    }
}
