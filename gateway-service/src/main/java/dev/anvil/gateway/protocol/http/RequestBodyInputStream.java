package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.operation.body.UploadPace;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.model.io.BulkInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/** The body of a request. Reading fails if the client sends too slowly. */
final class RequestBodyInputStream extends BulkInputStream implements HttpRequestBody.Source, UploadPace {
    /** Smaller bodies are accepted without room for parking them. */
    private static final int LARGE_BYTES = 1 << 20;

    private final HttpServletRequest request;
    private final HttpRequestState state;
    private final SlowTransferDetector transfer;
    private final ClientChannel channel;
    private final TransferPace pace = new TransferPace();
    private @Nullable Boolean crowded;
    private @Nullable Long parkedNanos;

    RequestBodyInputStream(HttpServletRequest request, HttpRequestState state) throws IOException {
        this.request = request;
        this.state = state;
        this.transfer = state.transfer();
        this.channel = TomcatInternalsValve.channel(request);
    }

    @Override
    public InputStream open() {
        return this;
    }

    @Override
    public UploadPace pace() {
        return this;
    }

    @Override
    public boolean isCrowded() {
        if (crowded == null) {
            crowded = state.place().isCrowdedByUploads();
        }
        return crowded;
    }

    @Override
    public void allowParking(long heldBytes) {
        if (request.getContentLengthLong() > LARGE_BYTES || request.getContentLengthLong() < 0) {
            state.place().requireRoom();
        }
        channel.setInputWait(() -> awaitOrPark(heldBytes + TlsChannel.RECORD_BYTES));
    }

    private boolean awaitOrPark(long heldBytes) throws IOException {
        if (parkedNanos == null) {
            long patience = pace.patienceNanos(state.place());
            if (patience > 0) {
                pace.waited(channel.awaitReadable(patience));
                return true;
            }
            parkedNanos = state.place().park(heldBytes) ? System.nanoTime() : null;
        }
        return false;
    }

    /** A parked upload fills the buffer, so that it does not need a place for each packet. */
    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int total = receive(bytes, offset, length);
        if (parkedNanos instanceof Long since) {
            for (int count = total; count > 0 && total < length; total += Math.max(0, count)) {
                count = receive(bytes, offset + total, length - total);
            }
            parkedNanos = null;
            pace.resume(state.place(), since);
        }
        pace.transferred(Math.max(0, total));
        return total;
    }

    private int receive(byte[] bytes, int offset, int length) throws IOException {
        transfer.startWait();
        int count = 0;
        try {
            count = request.getInputStream().read(bytes, offset, length);
        } catch (IOException e) {
            if (transfer.isEvicted()) {
                throw new S3ErrorException(S3ErrorCode.SLOW_DOWN, S3ErrorCode.SLOW_DOWN.message(), e);
            }
            throw e;
        } finally {
            transfer.endWait(Math.max(0, count));
        }
        if (transfer.isTooSlow()) {
            transfer.abort();
            throw new SocketTimeoutException("the client sends the request too slowly");
        }
        return count;
    }
}
