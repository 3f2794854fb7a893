package dev.anvil.storage.rpc;

import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The network in front of a node. It passes gRPC on unchanged, and does to sockets what the test chooses. */
final class FaultyRelay implements AutoCloseable {
    enum Fault {
        NONE,
        /** New sockets are closed, as by a proxy that only knows HTTP/2. */
        REFUSE,
        HANG,
        /** Flips one bit in the middle of the next long piece. */
        CORRUPT,
        CUT,
        /** A firewall that lets handshakes pass, and cuts every socket at its first long piece. */
        CUT_ALL
    }

    private static final int LONG_PIECE_BYTES = 8 << 10;

    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger sockets = new AtomicInteger();
    private final int nodePort;
    private Fault fault = Fault.NONE;

    FaultyRelay(int nodePort) throws IOException {
        this.nodePort = nodePort;
        Thread.startVirtualThread(this::acceptAll);
    }

    HostPort address() {
        return new HostPort("127.0.0.1", listener.getLocalPort());
    }

    /** Returns how many sockets have been opened so far. */
    int sockets() {
        return sockets.get();
    }

    synchronized void set(Fault next) {
        fault = next;
        notifyAll();
    }

    private synchronized Fault faultFor(int bytes) throws InterruptedException {
        while (fault == Fault.HANG) {
            wait();
        }
        Fault current = fault == Fault.REFUSE || bytes >= LONG_PIECE_BYTES ? fault : Fault.NONE;
        fault = current == Fault.CORRUPT || current == Fault.CUT ? Fault.NONE : fault;
        return current;
    }

    private void acceptAll() {
        try {
            while (true) {
                Socket client = listener.accept();
                open.add(client);
                Thread.startVirtualThread(() -> relay(client));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            int first = client.getInputStream().read();
            boolean isSocket = first == 'A';
            sockets.addAndGet(isSocket ? 1 : 0);
            node.getOutputStream().write(first);
            Thread.startVirtualThread(() -> copy(node, client, isSocket));
            copy(client, node, isSocket);
        } catch (IOException _) {
            // The client sees its connection end.
        }
    }

    private void copy(Socket from, Socket to, boolean isSocket) {
        byte[] piece = new byte[64 << 10];
        try (from;
                to) {
            for (int count = from.getInputStream().read(piece);
                    count > 0;
                    count = from.getInputStream().read(piece)) {
                Fault now = isSocket ? faultFor(count) : Fault.NONE;
                if (now == Fault.REFUSE || now == Fault.CUT || now == Fault.CUT_ALL) {
                    return;
                }
                piece[count / 2] = (byte) (piece[count / 2] ^ (now == Fault.CORRUPT ? 1 : 0));
                to.getOutputStream().write(piece, 0, count);
            }
        } catch (IOException | InterruptedException _) {
            // Both ends see their connection end.
        }
    }

    @Override
    public void close() throws IOException {
        set(Fault.NONE);
        listener.close();
        for (Socket socket : open) {
            socket.close();
        }
    }
}
