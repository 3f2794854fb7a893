// SPDX-License-Identifier: Apache-2.0
package dev.anvil.runtime.port;

import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Finds TCP ports for servers that start a moment later. */
public final class PortBinding {
    private static final int TIMEOUT_MILLIS = 250;

    private PortBinding() {}

    /** Returns the address with the port that was bound, which is a free one instead of 0. */
    public static HostPort bind(HostPort requested) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(requested.host()), requested.port()));
            if (requested.port() == 0) {
                reserve(socket);
            }
            return new HostPort(requested.host(), socket.getLocalPort());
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
