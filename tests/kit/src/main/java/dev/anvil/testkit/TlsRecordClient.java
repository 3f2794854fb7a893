package dev.anvil.testkit;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** A TLS connection that gives its encrypted records to the test, which can split or damage them. */
public final class TlsRecordClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final Wire wire = new Wire();
    private final SSLSocket tls;

    /** Connects to a port of this machine, and completes the handshake with the given cipher suite. */
    public TlsRecordClient(SSLContext context, int port, String cipherSuite) throws IOException {
        try {
            wire.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
            wire.setSoTimeout(TIMEOUT_MILLIS);
            wire.setTcpNoDelay(true);
            tls = (SSLSocket) context.getSocketFactory().createSocket(wire, "localhost", port, true);
            tls.setEnabledCipherSuites(new String[] {cipherSuite});
            tls.startHandshake();
        } catch (IOException e) {
            wire.close();
            throw e;
        }
    }

    /** Returns the next records of the connection without sending them. */
    public byte[] encrypt(byte[] plain) throws IOException {
        wire.holding = true;
        tls.getOutputStream().write(plain);
        wire.holding = false;
        byte[] records = wire.held.toByteArray();
        wire.held.reset();
        return records;
    }

    public void send(byte[] records, int from, int to) throws IOException {
        wire.getOutputStream().write(records, from, to - from);
    }

    /**
     * Sends a record with a wrong tag, and waits until the server has ended the connection.
     *
     * @throws java.net.SocketTimeoutException if the server keeps the connection
     */
    public void sendCorruptRecord(byte[] plain) throws IOException {
        byte[] record = encrypt(plain);
        record[record.length - 1] ^= 1;
        try {
            send(record, 0, record.length);
            input().transferTo(OutputStream.nullOutputStream());
        } catch (SSLException | SocketException _) {
            // The server has sent an alert, or has reset the connection.
        }
    }

    /** Returns the decrypted bytes from the server. */
    public InputStream input() throws IOException {
        return tls.getInputStream();
    }

    @Override
    public void close() throws IOException {
        wire.close();
    }

    private static final class Wire extends Socket {
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();
        private boolean holding;

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    (holding ? held : out).write(bytes, offset, length);
                }
            };
        }
    }
}
