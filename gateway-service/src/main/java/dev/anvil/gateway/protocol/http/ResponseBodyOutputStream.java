package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.content.PacedOutput;
import dev.anvil.gateway.security.admission.Admission;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;

/** The body of a streamed response, which bypasses the buffers of the servlet API. */
final class ResponseBodyOutputStream extends OutputStream implements WritableByteChannel, PacedOutput {
    /** What a parked download keeps at least. Attempts to send it show whether the client still reads. */
    private static final int MIN_KEPT_BYTES = 32 << 10;

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(6);

    /** A paused download keeps the content of a deleted object on the drives. */
    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    private final HttpServletRequest request;
    private final HttpRequestState state;
    private final ClientChannel channel;
    private final TransferPace pace = new TransferPace();
    private ByteBuffer kept = ByteBuffer.allocate(0);
    private long sentSinceWait;
    private int largestOffer;

    ResponseBodyOutputStream(HttpServletRequest request, HttpRequestState state) throws IOException {
        this.request = request;
        this.state = state;
        this.channel = TomcatInternalsValve.channel(request);
        state.transfer().responseStarted();
    }

    @Override
    public void requireRoom() {
        state.place().requireRoom();
    }

    @Override
    public boolean isCrowded() {
        return state.place().isCrowded();
    }

    /** Content has a known length, so it needs none of Tomcat's filters. */
    @Override
    public boolean offer(ByteBuffer bytes) throws IOException {
        TomcatInternalsValve.commit(request);
        Admission.Place place = state.place();
        largestOffer = Math.max(largestOffer, bytes.remaining());
        sentSinceWait += bytes.remaining();
        if (sentSinceWait > MIN_KEPT_BYTES
                && (isCrowded() || state.transfer().cost().isRelayed())) {
            channel.limitSocketBuffer();
        }
        int start = bytes.position();
        boolean sent = channel.trySend(bytes);
        while (!sent && pace.patienceNanos(place) > 0) {
            pace.waited(channel.awaitWritable(pace.patienceNanos(place)));
            sent = channel.trySend(bytes);
        }
        if (!sent) {
            byte[] rest =
                    new byte[place.hasAmpleRoom() ? bytes.remaining() : Math.min(bytes.remaining(), MIN_KEPT_BYTES)];
            bytes.get(rest);
            kept = ByteBuffer.wrap(rest);
        }
        pace.transferred(bytes.position() - start);
        TomcatInternalsValve.countSent(request, bytes.position() - start);
        // The next unit would be read for a socket that takes only a part of it, and then be read again.
        boolean filled =
                pace.wasSlow() && channel.isLimited() && sentSinceWait + largestOffer > ClientChannel.REFILL_BYTES;
        return sent && !filled;
    }

    @Override
    public void awaitClient(long heldBytes) throws IOException {
        Admission.Place place = state.place();
        ByteBuffer rest = kept;
        kept = ByteBuffer.allocate(0);
        sentSinceWait = 0;
        if (!place.park(heldBytes + rest.capacity() + TlsChannel.RECORD_BYTES)) {
            channel.send(rest);
            return;
        }
        long start = System.nanoTime();
        do {
            if (System.nanoTime() - start > MAX_PAUSE.toNanos()) {
                throw new SocketTimeoutException("the client has paused for more than " + MAX_PAUSE);
            }
            channel.awaitDrained(PROBE_INTERVAL);
        } while (!channel.trySend(rest));
        pace.resume(place, start);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int length = bytes.remaining();
        TomcatInternalsValve.write(request, bytes);
        return length;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        write(ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public void flush() throws IOException {
        TomcatInternalsValve.commit(request);
        channel.flush();
    }

    @Override
    public boolean isOpen() {
        return true;
    }
}
