package dev.anvil.runtime.port;

import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Finds TCP ports for servers that start a moment later. */
public final class PortBinding {
    private static final int TIMEOUT_MILLIS = 250;
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RELEASE_POLL = Duration.ofMillis(2);

    private PortBinding() {}

    /** Returns the address with the port that was bound, which is a free one instead of 0. */
    public static HostPort bind(HostPort requested) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(requested.host()), requested.port());
        if (requested.port() != 0) {
            // A socket that does not listen is in no server's way, even if a child process has inherited it.
            try (Socket socket = new Socket()) {
                socket.setReuseAddress(true);
                socket.bind(address);
                return requested;
            }
        }
        HostPort chosen;
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            reserve(socket);
            chosen = new HostPort(requested.host(), socket.getLocalPort());
        }
        awaitRelease(chosen);
        return chosen;
    }

    /**
     * Waits until a port on which this process has stopped listening is free. A child process that was started at that
     * moment has inherited the socket, and holds it until it runs its program.
     */
    public static void awaitRelease(HostPort address) throws IOException {
        long start = System.nanoTime();
        while (true) {
            try {
                bind(address);
                return;
            } catch (BindException e) {
                if (System.nanoTime() - start > RELEASE_TIMEOUT.toNanos()) {
                    throw e;
                }
                LockSupport.parkNanos(RELEASE_POLL.toNanos());
            }
        }
    }

    /**
     * Leaves a closed connection on the port. For a minute, Linux then gives it only to a server that asks for its
     * number, and not to the next one that asks for any free port.
     */
    private static void reserve(ServerSocket server) {
        InetAddress bound = server.getInetAddress();
        InetAddress host = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
        try (Socket client = new Socket()) {
            client.connect(new InetSocketAddress(host, server.getLocalPort()), TIMEOUT_MILLIS);
            server.setSoTimeout(TIMEOUT_MILLIS);
            server.accept().close();
        } catch (IOException _) {
            // A firewall may prevent the connection. The port is free all the same.
        }
    }

    /** Returns the address, with another free port if the given one is taken. */
    public static HostPort freeOrAny(HostPort requested) {
        try {
            return bind(requested);
        } catch (IOException _) {
            return new HostPort(requested.host(), 0);
        }
    }
}
