package dev.anvil.gateway.backend.outbound;

import dev.anvil.model.io.LimitedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/** A socket for one short exchange, by a library that would read an endless answer into memory. */
public final class LimitedSocket extends Socket {
    private final int maxReceivedBytes;

    public LimitedSocket(int maxReceivedBytes) {
        this.maxReceivedBytes = maxReceivedBytes;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new LimitedInputStream(
                super.getInputStream(),
                maxReceivedBytes,
                () -> new IllegalStateException("the answer of the server is too long"));
    }
}
