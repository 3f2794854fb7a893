package dev.anvil.standalone.member.tunnel;

import java.io.IOException;
import java.net.Socket;
import java.util.Arrays;

/** A connection within this machine. */
public final class SocketPipe implements Pipe {
    private static final int BUFFER_BYTES = 16 << 10;

    private final Socket socket;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    SocketPipe(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
    }

    public static Pipe connect(int port) throws IOException {
        return new SocketPipe(new Socket(LoopbackPort.ADDRESS, port));
    }

    @Override
    public byte[] read() throws IOException {
        return Arrays.copyOf(buffer, Math.max(0, socket.getInputStream().read(buffer)));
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
