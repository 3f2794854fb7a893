// SPDX-License-Identifier: Apache-2.0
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

    /** A client that needs this long for a third of its socket buffer gains little from a large one. */
    private static final Duration LONG_WAIT = Duration.ofSeconds(1);

    /** A paused download keeps the content of a deleted object on the drives. */
    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    private final HttpServletRequest request;
    private final HttpRequestState state;
    private final ClientChannel channel;
    private final TransferPace pace = new TransferPace();
    private ByteBuffer kept = ByteBuffer.allocate(0);

    ResponseBodyOutputStream(HttpServletRequest request, HttpRequestState state) throws IOException {
        this.request = request;
        this.state = state;
        this.channel = TomcatInternalsValve.channel(request);
        state.transfer().responseStarted();
    }

    @Override
    public void requireRoom() throws IOException {
        state.place().requireRoom();
        // A local connection begins with a large buffer, and is fast without it.
        if (state.place().isCrowded() && request.getRemoteAddr().equals(request.getLocalAddr())) {
            channel.limitSocketBuffer();
        }
    }

    /** Content has a known length, so it needs none of Tomcat's filters. */
    @Override
    public boolean offer(ByteBuffer bytes) throws IOException {
        TomcatInternalsValve.commit(request);
        Admission.Place place = state.place();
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
        return sent;
    }

    @Override
    public void awaitClient(long heldBytes) throws IOException {
        Admission.Place place = state.place();
        if (!place.park(heldBytes + kept.capacity() + TlsChannel.RECORD_BYTES)) {
            channel.send(kept);
            return;
        }
        long start = System.nanoTime();
        do {
            if (System.nanoTime() - start > MAX_PAUSE.toNanos()) {
                throw new SocketTimeoutException("the client has paused for more than " + MAX_PAUSE);
            }
            var _ = channel.awaitWritable(PROBE_INTERVAL.toNanos());
        } while (!channel.trySend(kept));
        pace.resume(place, start);
        if (place.isCrowded() && System.nanoTime() - start > LONG_WAIT.toNanos()) {
            channel.limitSocketBuffer();
        }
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
