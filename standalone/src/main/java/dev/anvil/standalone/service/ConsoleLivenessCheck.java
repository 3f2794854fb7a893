package dev.anvil.standalone.service;

import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Detects a console whose process runs, but which does not answer requests. */
final class ConsoleLivenessCheck {

    /** The console refuses it without a session, before any page is loaded. */
    private static final byte[] PROBE = "HEAD / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final HostPort address;
    private final LongSupplier completedRequests;
    private long requestsAtLastCheck;

    ConsoleLivenessCheck(HostPort address, LongSupplier completedRequests) {
        this.address = address;
        this.completedRequests = completedRequests;
    }

    /** Returns whether the console has completed a request since the last call, or else answers one in time. */
    boolean isAnswering(Duration timeout) {
        long before = requestsAtLastCheck;
        requestsAtLastCheck = completedRequests.getAsLong();
        if (requestsAtLastCheck > before) {
            return true;
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(PROBE);
            // A connection that is closed in favour of another one is an answer too.
            int _ = socket.getInputStream().read();
            return true;
        } catch (SocketTimeoutException | ConnectException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }
}
