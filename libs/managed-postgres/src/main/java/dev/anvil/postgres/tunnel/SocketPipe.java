package dev.anvil.postgres.tunnel;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Arrays;

/** A connection within this machine. */
public final class SocketPipe implements Pipe {
    private static final int MIN_BUFFER_BYTES = 8 << 10;
    private static final int MAX_BUFFER_BYTES = 128 << 10;

    private final InputStream in;
    private final OutputStream out;
    private byte[] buffer = new byte[MIN_BUFFER_BYTES];

    /** Closing one of the streams closes their socket. */
    private SocketPipe(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    SocketPipe(Socket socket) throws IOException {
        this(socket.getInputStream(), socket.getOutputStream());
        socket.setTcpNoDelay(true);
    }

    public static Pipe connect(int port) throws IOException {
        return new SocketPipe(new Socket(LoopbackPort.ADDRESS, port));
    }

    public static Pipe connect(Path unixSocket) throws IOException {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(unixSocket));
        return new SocketPipe(Channels.newInputStream(channel), Channels.newOutputStream(channel));
    }

    @Override
    public byte[] read() throws IOException {
        byte[] bytes = Arrays.copyOf(buffer, Math.max(0, in.read(buffer)));
        // Most connections carry short statements, but the log is faster in few messages.
        if (bytes.length == buffer.length && buffer.length < MAX_BUFFER_BYTES) {
            buffer = new byte[2 * buffer.length];
        }
        return bytes;
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        out.write(bytes);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
