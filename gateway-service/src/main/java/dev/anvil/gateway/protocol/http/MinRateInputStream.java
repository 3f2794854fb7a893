package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.model.io.BulkFilterInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;

/** The body of a request. Reading fails if the client sends too slowly. */
final class MinRateInputStream extends BulkFilterInputStream {
    private final SlowTransferDetector transfer;

    MinRateInputStream(InputStream body, SlowTransferDetector transfer) {
        super(body);
        this.transfer = transfer;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        transfer.startWait();
        int count = 0;
        try {
            count = in.read(bytes, offset, length);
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
