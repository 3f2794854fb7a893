package dev.anvil.standalone.join;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Listens on the ports that the new node will use, until the inviting node has checked them. The node itself must not
 * start before, because objects could be stored on drives that others do not reach.
 */
final class PortProbeListener implements AutoCloseable {
    private static final int MAX_DATAGRAM = 64;

    private final byte[] greeting;
    private final List<Closeable> sockets = new ArrayList<>();

    private PortProbeListener(byte[] greeting) {
        this.greeting = greeting.clone();
    }

    /** @param greeting is sent to each TCP connection, and received datagrams are returned */
    static PortProbeListener listen(List<InetSocketAddress> tcp, InetSocketAddress udp, byte[] greeting)
            throws IOException {
        PortProbeListener ports = new PortProbeListener(greeting);
        try {
            for (InetSocketAddress address : tcp) {
                ports.listen(address);
            }
            ports.listenForDatagrams(udp);
            return ports;
        } catch (IOException e) {
            ports.close();
            throw e;
        }
    }

    private void listen(InetSocketAddress address) throws IOException {
        ServerSocket server = new ServerSocket();
        sockets.add(server);
        server.setReuseAddress(true);
        server.bind(address);
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket client = server.accept();
                        OutputStream out = client.getOutputStream()) {
                    out.write(greeting);
                } catch (IOException _) {
                    // The client has disconnected, or the check is complete.
                }
            }
        });
    }

    private void listenForDatagrams(InetSocketAddress address) throws IOException {
        DatagramSocket socket = new DatagramSocket(address);
        sockets.add(socket);
        Thread.ofVirtual().start(() -> {
            DatagramPacket packet = new DatagramPacket(new byte[MAX_DATAGRAM], MAX_DATAGRAM);
            while (!socket.isClosed()) {
                try {
                    socket.receive(packet);
                    socket.send(packet);
                } catch (IOException _) {
                    // The check is complete, or the sender refuses the answer.
                }
            }
        });
    }

    @Override
    public void close() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
