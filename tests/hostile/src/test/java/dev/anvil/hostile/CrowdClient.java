package dev.anvil.hostile;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import javax.net.SocketFactory;

/** One member of a crowd: a connection with small buffers, which never retries. */
final class CrowdClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 120_000;
    private static final String LENGTH = "Content-Length: ";

    private final Socket socket;
    private final InputStream in;
    private int length;

    CrowdClient(SocketFactory sockets, URI server) throws IOException {
        socket = sockets.createSocket();
        socket.setReceiveBufferSize(32 << 10);
        socket.setSendBufferSize(32 << 10);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(new InetSocketAddress(server.getHost(), server.getPort()), TIMEOUT_MILLIS);
        in = new BufferedInputStream(socket.getInputStream(), 1024);
    }

    CrowdClient send(String head) throws IOException {
        return send(head.getBytes(StandardCharsets.US_ASCII), 0, head.length());
    }

    CrowdClient send(byte[] bytes, int offset, int count) throws IOException {
        socket.getOutputStream().write(bytes, offset, count);
        return this;
    }

    /** Reads the head of a response. */
    String head() throws IOException {
        StringBuilder head = new StringBuilder();
        length = 0;
        for (String line = line(); !line.isEmpty(); line = line()) {
            length = line.startsWith(LENGTH) ? Integer.parseInt(line.substring(LENGTH.length())) : length;
            head.append(line).append('\n');
        }
        return head.toString();
    }

    String response() throws IOException {
        return head() + body();
    }

    String body() throws IOException {
        return new String(read(length), StandardCharsets.ISO_8859_1);
    }

    byte[] read(int count) throws IOException {
        byte[] bytes = new byte[count];
        if (in.readNBytes(bytes, 0, count) < count) {
            throw new EOFException("the response was cut off");
        }
        return bytes;
    }

    String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        // With TLS, closing would wait for the server.
        socket.setSoTimeout(1);
        socket.close();
    }
}
