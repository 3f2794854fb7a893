package dev.anvil.hostile;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A connection that sends exact bytes, and reads only when the test requests it. It uses TLS for {@code https}, and
 * shakes hands before its first bytes, which tell it the protocol that it has to offer to a proxy.
 */
final class RawConnection implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2_000;
    private static final Duration HANDSHAKE = Duration.ofSeconds(10);
    private static final int MAX_LINE = 8_000;

    private final Socket wire = new Socket();
    private final URI target;
    private final Duration handshake;
    private Socket socket = wire;

    RawConnection(URI target) throws IOException {
        this(target, HANDSHAKE);
    }

    RawConnection(URI target, Duration handshake) throws IOException {
        this.target = target;
        this.handshake = handshake;
        try {
            // With a small buffer unread responses remain on the server.
            wire.setReceiveBufferSize(4_096);
            wire.connect(new InetSocketAddress(target.getHost(), target.getPort()), CONNECT_MILLIS);
        } catch (IOException e) {
            wire.close();
            throw e;
        }
    }

    private Socket startTls(String protocol) throws IOException {
        wire.setTcpNoDelay(true);
        wire.setSoTimeout((int) handshake.toMillis());
        SSLSocket tls = (SSLSocket) SuiteCertificate.CONTEXT
                .getSocketFactory()
                .createSocket(wire, target.getHost(), target.getPort(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        // This version resumes a session without a key exchange, so that an attack gets its connections in time.
        parameters.setProtocols(new String[] {"TLSv1.2"});
        tls.setSSLParameters(parameters);
        try {
            tls.startHandshake();
        } catch (IOException e) {
            wire.close();
            throw e;
        }
        return tls;
    }

    RawConnection send(String text) throws IOException {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    RawConnection send(byte[] bytes) throws IOException {
        if (socket == wire && Target.usesTls(target)) {
            socket = startTls(Http2Frames.beginsConnection(bytes) ? "h2" : "http/1.1");
        }
        OutputStream out = socket.getOutputStream();
        out.write(bytes);
        out.flush();
        return this;
    }

    /** Returns the status of an HTTP/1.1 response, or 0 if the connection was closed or no response arrived in time. */
    int status(Duration timeout) throws IOException {
        String line = firstLine(timeout);
        boolean http = line.startsWith("HTTP/1.1 ") && line.length() >= 12;
        return http ? Integer.parseInt(line.substring(9, 12)) : 0;
    }

    /** Returns the status line and the headers of a response, or what arrived of them in time. */
    String responseHead(Duration timeout) throws IOException {
        StringBuilder head = new StringBuilder();
        for (String line = firstLine(timeout); !line.isEmpty(); line = firstLine(timeout)) {
            head.append(line).append('\n');
            socket.getInputStream().skipNBytes(1);
        }
        return head.toString();
    }

    /** Reads a response without a body in large pieces, so that an attacker needs less time for it than the server. */
    void skipResponseHead(Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
        byte[] piece = new byte[1_024];
        for (String head = ""; !head.endsWith("\r\n\r\n"); ) {
            int count = socket.getInputStream().read(piece);
            if (count < 0) {
                throw new EOFException("the connection was closed");
            }
            head += new String(piece, 0, count, StandardCharsets.ISO_8859_1);
        }
    }

    private String firstLine(Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
        InputStream in = socket.getInputStream();
        StringBuilder line = new StringBuilder();
        try {
            for (int next = in.read(); next >= 0 && next != '\r' && line.length() < MAX_LINE; next = in.read()) {
                line.append((char) next);
            }
        } catch (SocketTimeoutException _) {
            return "";
        }
        return line.toString();
    }

    /** Returns what has arrived, without waiting. */
    byte[] readAvailable() throws IOException {
        InputStream in = socket.getInputStream();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        socket.setSoTimeout(1);
        try {
            // TLS counts only the bytes that it has decrypted.
            while (in.available() > 0 || wire.getInputStream().available() > 0) {
                byte[] next = in.readNBytes(Math.max(1, in.available()));
                if (next.length == 0) {
                    break;
                }
                bytes.writeBytes(next);
            }
        } catch (SocketTimeoutException _) {
            // The record is incomplete, or contains no data.
        }
        return bytes.toByteArray();
    }

    /** Closes the sending direction. Reading is still possible. */
    void finishSending() throws IOException {
        socket.shutdownOutput();
    }

    /** Makes {@link #close} send a reset, like a machine that crashed. */
    void resetAtClose() throws IOException {
        wire.setSoLinger(true, 0);
    }

    @Override
    public void close() throws IOException {
        wire.close();
    }
}
