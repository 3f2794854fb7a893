package dev.anvil.postgres.tunnel;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open connections between clients and the primary. Each asks for permission after it has read data and before it
 * forwards it, so nothing that was sent after the end of the permission arrives. Thread-safe.
 */
public final class Tunnels {
    private static final Logger LOG = LoggerFactory.getLogger(Tunnels.class);

    private record Tunnel(Pipe client, Pipe server, BooleanSupplier permitted) {
        void close() {
            try (server) {
                client.close();
            } catch (IOException e) {
                LOG.debug("Cannot close a connection to the catalogue", e);
            }
        }
    }

    private final Set<Tunnel> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** Returns when one of the ends has closed, or the permission has ended. */
    public void forward(Pipe client, Pipe server, BooleanSupplier permitted) {
        forward(client, server, permitted, () -> true);
    }

    /** @param admitsRequest is asked in addition for the data of the client, and may wait */
    public void forward(Pipe client, Pipe server, BooleanSupplier permitted, BooleanSupplier admitsRequest) {
        Tunnel tunnel = new Tunnel(client, server, () -> !closed && permitted.getAsBoolean());
        open.add(tunnel);
        Thread.startVirtualThread(() -> copy(tunnel, server, client, () -> true));
        copy(tunnel, client, server, admitsRequest);
    }

    private void copy(Tunnel tunnel, Pipe from, Pipe to, BooleanSupplier admits) {
        try {
            byte[] bytes = from.read();
            while (bytes.length > 0
                    && admits.getAsBoolean()
                    && tunnel.permitted().getAsBoolean()) {
                to.write(bytes);
                bytes = from.read();
            }
        } catch (IOException e) {
            LOG.debug("A connection to the catalogue has ended: {}", e.getMessage());
        } finally {
            open.remove(tunnel);
            tunnel.close();
        }
    }

    /** Tells the ends of silent connections that their permission has ended. */
    public void closeForbidden() {
        open.stream().filter(tunnel -> !tunnel.permitted().getAsBoolean()).forEach(Tunnel::close);
    }

    /** Later connections forward nothing either. */
    public void closeAll() {
        closed = true;
        closeForbidden();
    }
}
