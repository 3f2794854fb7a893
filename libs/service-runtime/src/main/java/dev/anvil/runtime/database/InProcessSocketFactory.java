package dev.anvil.runtime.database;

import dev.anvil.runtime.setting.PostgresUrl;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.SocketFactory;

/**
 * Connects the JDBC driver to a port of this process without system calls. In a joined cluster, such a port leads to
 * the primary. The driver creates its factories from their names, so the ports are known through a static table.
 */
public final class InProcessSocketFactory extends SocketFactory {
    private static final Pattern LOOPBACK_URL = Pattern.compile("jdbc:postgresql://127[.]0[.]0[.]1:([0-9]+)/");
    private static final Map<Integer, Supplier<Socket>> PORTS = new ConcurrentHashMap<>();

    private final int port;

    /** Called by the driver. */
    public InProcessSocketFactory(String port) {
        this.port = Integer.parseInt(port);
    }

    /** @param sockets creates connected ones */
    public static void register(int port, Supplier<Socket> sockets) {
        PORTS.put(port, sockets);
    }

    public static void unregister(int port, Supplier<Socket> sockets) {
        PORTS.remove(port, sockets);
    }

    /** Returns the URL unchanged unless this process listens on its port. */
    public static PostgresUrl useIfPossible(PostgresUrl url) {
        Matcher loopback = LOOPBACK_URL.matcher(url.jdbcUrl());
        return loopback.lookingAt() && PORTS.containsKey(Integer.valueOf(loopback.group(1)))
                ? url.withOption("socketFactory", InProcessSocketFactory.class.getName())
                        .withOption("socketFactoryArg", loopback.group(1))
                : url;
    }

    @Override
    public Socket createSocket() throws IOException {
        Supplier<Socket> sockets = PORTS.get(port);
        if (sockets == null) {
            throw new ConnectException("this process no longer listens on port " + port);
        }
        return sockets.get();
    }

    @Override
    public Socket createSocket(String host, int unused) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int unused) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(String host, int unused, InetAddress localHost, int localPort) throws IOException {
        return createSocket();
    }

    @Override
    public Socket createSocket(InetAddress host, int unused, InetAddress localHost, int localPort) throws IOException {
        return createSocket();
    }
}
