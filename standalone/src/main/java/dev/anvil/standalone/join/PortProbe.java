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
import java.util.function.Predicate;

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

    /** The result of sending datagrams to a port. */
    sealed interface UdpResult {
        /** The address itself has answered. */
        record Answered() implements UdpResult {}

        /**
         * A socket that listens on all addresses answers from the one of the route back. QUIC ignores such packets.
         */
        record AnsweredFrom(String otherAddress) implements UdpResult {}

        /** Nothing listens on the port, or a firewall blocks it. */
        record NoAnswer() implements UdpResult {}
    }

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

    /** Checks that {@link PortProbeListener} returns the greeting. */
    static UdpResult probeUdp(String host, int port, byte[] greeting) {
        return exchange(host, port, greeting, answer -> Arrays.equals(answer, greeting));
    }

    /** Checks that a QUIC server answers. */
    static UdpResult probeQuic(String host, int port) {
        byte[] packet = ByteBuffer.allocate(QUIC_BYTES)
                .put(QUIC_LONG_HEADER)
                .putInt(QUIC_UNKNOWN_VERSION)
                .put((byte) QUIC_ID_BYTES)
                .putLong(System.nanoTime())
                .put((byte) QUIC_ID_BYTES)
                .putLong(System.nanoTime())
                .array();
        return exchange(host, port, packet, _ -> true);
    }

    private static UdpResult exchange(String host, int port, byte[] packet, Predicate<byte[]> isExpected) {
        // A connected socket would not receive answers from other addresses.
        try (DatagramSocket socket = new DatagramSocket()) {
            InetAddress address = InetAddress.getByName(host);
            socket.setSoTimeout(TIMEOUT_MILLIS / DATAGRAMS);
            for (int i = 0; i < DATAGRAMS; i++) {
                socket.send(new DatagramPacket(packet, packet.length, address, port));
                DatagramPacket answer = new DatagramPacket(new byte[QUIC_BYTES], QUIC_BYTES);
                try {
                    socket.receive(answer);
                } catch (SocketTimeoutException _) {
                    // The packet or its answer was lost.
                    continue;
                }
                if (isExpected.test(Arrays.copyOf(answer.getData(), answer.getLength()))) {
                    return answer.getAddress().equals(address)
                            ? new UdpResult.Answered()
                            : new UdpResult.AnsweredFrom(answer.getAddress().getHostAddress());
                }
            }
        } catch (IOException _) {
            // There is no route, or the firewall of this machine refuses the packets.
        }
        return new UdpResult.NoAnswer();
    }
}
