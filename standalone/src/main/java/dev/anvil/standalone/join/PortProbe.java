package dev.anvil.standalone.join;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Checks whether firewalls let connections to the ports of another machine pass. */
final class PortProbe {
    private static final int TIMEOUT_MILLIS = 3_000;

    /** A datagram can get lost. */
    private static final int DATAGRAMS = 3;

    /** The smallest first packet that QUIC servers answer. */
    private static final int QUIC_BYTES = 1_200;

    private static final byte QUIC_LONG_HEADER = (byte) 0xc0;

    /** A version that is reserved for this purpose: servers answer with the versions that they support. */
    private static final int QUIC_UNKNOWN_VERSION = 0x1a2a3a4a;

    private static final int QUIC_ID_BYTES = 8;

    private PortProbe() {}

    static boolean acceptsTcp(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Also checks that the connection reaches {@link PortProbeListener} with this greeting, not another machine. */
    static boolean acceptsTcp(String host, int port, byte[] greeting) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return Arrays.equals(socket.getInputStream().readNBytes(greeting.length), greeting);
        } catch (IOException _) {
            return false;
        }
    }

    static boolean answersUdp(String host, int port, byte[] greeting) {
        return answer(host, port, greeting)
                .filter(answer -> Arrays.equals(answer, greeting))
                .isPresent();
    }

    /** Returns whether a QUIC server answers. */
    static boolean answersQuic(String host, int port) {
        byte[] packet = ByteBuffer.allocate(QUIC_BYTES)
                .put(QUIC_LONG_HEADER)
                .putInt(QUIC_UNKNOWN_VERSION)
                .put((byte) QUIC_ID_BYTES)
                .putLong(System.nanoTime())
                .put((byte) QUIC_ID_BYTES)
                .putLong(System.nanoTime())
                .array();
        return answer(host, port, packet).isPresent();
    }

    private static Optional<byte[]> answer(String host, int port, byte[] packet) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByName(host), port));
            socket.setSoTimeout(TIMEOUT_MILLIS / DATAGRAMS);
            for (int i = 0; i < DATAGRAMS; i++) {
                socket.send(new DatagramPacket(packet, packet.length));
                DatagramPacket answer = new DatagramPacket(new byte[QUIC_BYTES], QUIC_BYTES);
                try {
                    socket.receive(answer);
                    return Optional.of(Arrays.copyOf(answer.getData(), answer.getLength()));
                } catch (SocketTimeoutException _) {
                    // The packet or its answer was lost.
                }
            }
        } catch (IOException _) {
            // Nothing listens on the port, or a firewall refuses the packets.
        }
        return Optional.empty();
    }
}
