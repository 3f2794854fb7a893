package dev.anvil.benchmarks.s3;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A persistent connection with one request at a time. A client library needs as much CPU time per request as a store,
 * and this program shares its cores with the store. Therefore a small request is sent with one write, and only the
 * necessary headers of a response are parsed.
 */
final class HttpConnection implements Closeable {
    private static final int TIMEOUT_MILLIS = 120_000;

    private static final int HTTPS_PORT = 443;
    private static final int HTTP_PORT = 80;

    private final Socket socket;
    private final OutputStream out;
    private final HttpResponseReader reader;
    private final byte[] buffer;
    private boolean used;

    private HttpConnection(Socket socket, int bufferBytes) throws IOException {
        this.buffer = new byte[bufferBytes];
        this.socket = socket;
        this.out = socket.getOutputStream();
        InputStream in = socket.getInputStream();
        this.reader = new HttpResponseReader(in, bufferBytes);
    }

    static HttpConnection open(URI endpoint, Socket socket, int bufferBytes) throws IOException {
        boolean tls = "https".equals(endpoint.getScheme());
        int port = endpoint.getPort() > 0 ? endpoint.getPort() : tls ? HTTPS_PORT : HTTP_PORT;
        try {
            socket.connect(new InetSocketAddress(endpoint.getHost(), port));
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return new HttpConnection(tls ? secured(socket, endpoint.getHost(), port) : socket, bufferBytes);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static Socket secured(Socket plain, String host, int port) throws IOException {
        SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
        SSLSocket secured = (SSLSocket) factory.createSocket(plain, host, port, true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    /** Returns whether the connection was used before. The server may have closed it while it was idle. */
    boolean wasUsed() {
        return used;
    }

    /**
     * @param method the method, as in the request line
     * @param head the request line and the headers, with the empty line that ends them
     * @param varies whether each piece of the body begins with a random number instead of its own bytes
     * @throws EOFException if the server closed the connection before it sent a response
     */
    S3HttpResponse exchange(String method, String head, byte @Nullable [] body, boolean varies) throws IOException {
        byte[] first = head.getBytes(StandardCharsets.ISO_8859_1);
        if (body == null) {
            out.write(first);
        } else if (varies) {
            out.write(first);
            for (int from = 0; from < body.length; from += buffer.length) {
                int length = Math.min(buffer.length, body.length - from);
                ByteBuffer.wrap(buffer)
                        .put(body, from, length)
                        .putLong(0, ThreadLocalRandom.current().nextLong());
                out.write(buffer, 0, length);
            }
        } else if (first.length + body.length <= buffer.length) {
            System.arraycopy(first, 0, buffer, 0, first.length);
            System.arraycopy(body, 0, buffer, first.length, body.length);
            out.write(buffer, 0, first.length + body.length);
        } else {
            out.write(first);
            out.write(body);
        }
        S3HttpResponse answer = reader.read(method);
        used = true;
        return answer;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
