package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.operation.body.UploadPace;
import dev.anvil.gateway.protocol.http.server.Exchange;
import dev.anvil.gateway.protocol.http.server.RequestHead;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.model.io.BulkInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/** The body of a request. Reading fails if the client sends too slowly. */
final class RequestBodyInputStream extends BulkInputStream implements HttpRequestBody.Source, UploadPace {
    /** Smaller bodies are accepted even if there is no spare capacity for parking them. */
    private static final int LARGE_BYTES = 1 << 20;

    /** The part of its body that a parked upload receives in advance. */
    private static final int RECEIVED_BYTES = 16 << 10;

    private final Exchange exchange;
    private final HttpRequestState state;
    private final SlowTransferDetector transfer;
    private final TransferPace pace = new TransferPace();
    private @Nullable Boolean memoryPressure;
    /** The memory that the upload keeps while it is parked, or null if it must not be parked. */
    private @Nullable Long heldBytes;

    private @Nullable Long parkedNanos;

    RequestBodyInputStream(Exchange exchange, HttpRequestState state) {
        this.exchange = exchange;
        this.state = state;
        this.transfer = state.transfer();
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
    public boolean isUnderMemoryPressure() {
        if (memoryPressure == null) {
            memoryPressure = state.permit().isUnderUploadPressure();
        }
        return memoryPressure;
    }

    @Override
    public void allowParking(long bytes) {
        long length = exchange.request().length();
        if (length > LARGE_BYTES || length == RequestHead.UNKNOWN_LENGTH) {
            state.permit().requireSpareCapacity();
        }
        heldBytes = bytes + RECEIVED_BYTES;
    }

    /** A parked upload fills the whole buffer before it resumes, so that it does not need a permit for each packet. */
    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int total = receive(bytes, offset, length);
        if (parkedNanos instanceof Long since) {
            for (int count = total; count > 0 && total < length; total += Math.max(0, count)) {
                count = receive(bytes, offset + total, length - total);
            }
            parkedNanos = null;
            pace.resume(state.permit(), since);
            exchange.readAhead(true);
        }
        pace.transferred(Math.max(0, total));
        return total;
    }

    private int receive(byte[] bytes, int offset, int length) throws IOException {
        int count;
        try {
            long start = exchange.waitedNanos();
            while ((count = exchange.read(bytes, offset, length)) == 0) {
                await(exchange.silenceNanos() - (exchange.waitedNanos() - start));
            }
        } catch (IOException e) {
            if (transfer.isEvicted()) {
                throw new S3ErrorException(S3ErrorCode.SLOW_DOWN, S3ErrorCode.SLOW_DOWN.message(), e);
            }
            throw e;
        }
        transfer.addBytes(Math.max(0, count));
        if (transfer.isTooSlow()) {
            throw abort("the client sends the request too slowly");
        }
        return count;
    }

    /** Waits for the client: briefly with the permit, and then parked if there is spare capacity. */
    private void await(long silenceLeftNanos) throws IOException {
        if (silenceLeftNanos <= 0) {
            throw abort("the client has stopped sending the request");
        }
        if (heldBytes != null && parkedNanos == null) {
            long untilParking = pace.nanosUntilParking(state.permit());
            if (untilParking > 0) {
                long before = exchange.waitedNanos();
                exchange.awaitBody(untilParking, transfer);
                pace.waited(exchange.waitedNanos() - before);
                return;
            }
            if (state.permit().park(heldBytes)) {
                parkedNanos = System.nanoTime();
                exchange.readAhead(false);
            }
        }
        exchange.awaitBody(silenceLeftNanos, transfer);
    }

    private SocketTimeoutException abort(String reason) {
        transfer.abort();
        return new SocketTimeoutException(reason);
    }
}
