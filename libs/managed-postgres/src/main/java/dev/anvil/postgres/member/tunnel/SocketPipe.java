package dev.anvil.postgres.member.tunnel;

import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;

/** A connection within this machine. */
public final class SocketPipe implements Pipe {
    private static final int MIN_BUFFER_BYTES = 8 << 10;
    private static final int MAX_BUFFER_BYTES = 128 << 10;

    private final Socket socket;
    private byte[] buffer = new byte[MIN_BUFFER_BYTES];

    SocketPipe(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
    }

    public static Pipe connect(int port) throws IOException {
        return new SocketPipe(new Socket(LoopbackPort.ADDRESS, port));
    }

    @Override
    public byte[] read() throws IOException {
        byte[] bytes = Arrays.copyOf(buffer, Math.max(0, socket.getInputStream().read(buffer)));
        // Most connections carry short statements, but the log is faster in few messages.
        if (bytes.length == buffer.length && buffer.length < MAX_BUFFER_BYTES) {
            buffer = new byte[2 * buffer.length];
        }
        return bytes;
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
