package dev.anvil.postgres.server;

import dev.anvil.runtime.background.BackgroundTask;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import javax.net.SocketFactory;
import org.postgresql.PGProperty;
import org.postgresql.util.ServerErrorMessage;
import org.springframework.dao.DataAccessException;

/**
 * The command {@code BASE_BACKUP} of PostgreSQL's
 * <a href="https://www.postgresql.org/docs/18/protocol-replication.html">replication protocol</a>, as a stream of its
 * tar archive. The included binaries have no {@code pg_basebackup}, and the JDBC driver does not support this command,
 * so the driver only signs in. The server verifies the checksum of each page that it reads.
 */
public final class BaseBackup extends InputStream {
    private static final ScopedValue<Socket> SOCKET = ScopedValue.newInstance();
    private static final int BUFFER_BYTES = 1 << 16;

    /** The server is silent during its checkpoint. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(30);

    private static final int QUERY = 'Q';
    private static final int COPY_DATA = 'd';
    private static final int ARCHIVE_DATA = 'd';
    private static final int ERROR = 'E';
    private static final int READY = 'Z';

    private final DataInputStream messages;
    private final LongFunction<Duration> pauseAfterBytes;
    private long receivedBytes;
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private boolean ended;

    private BaseBackup(InputStream socket, LongFunction<Duration> pauseAfterBytes) {
        this.pauseAfterBytes = pauseAfterBytes;
        this.messages = new DataInputStream(new BufferedInputStream(socket, BUFFER_BYTES));
    }

    private interface ArchiveReader {
        void read(InputStream archive) throws IOException;
    }

    /** Copies the running server into a new folder, with the log that makes the copy consistent. */
    static void copy(LocalServer server, Path target, Consumer<String> progress) throws IOException, SQLException {
        try (ControlSession session = new ControlSession(server)) {
            long totalBytes = session.databaseBytes();
            long maxLogBytes =
                    Math.min(session.keptLogBytes(), Files.getFileStore(target).getUsableSpace() - totalBytes);
            CopyPacer pacer = new CopyPacer(totalBytes, maxLogBytes, session::flushed, session::transactions, progress);
            long began = System.nanoTime();
            run(
                    server,
                    "CHECKPOINT 'fast', WAL true",
                    bytes -> pacer.pauseAfter(bytes, Duration.ofNanos(System.nanoTime() - began)),
                    archive -> PostgresBinaries.unpackTar(archive, target));
        } catch (DataAccessException e) {
            throw new SQLException("the server does not report its state during the copy", e);
        }
    }

    /** Makes the server read all of its files, and fails if a page is damaged. */
    public static void verify(LocalServer server, OptionalInt kibibytesPerSecond) throws IOException, SQLException {
        String rate = kibibytesPerSecond.isPresent() ? ", MAX_RATE " + kibibytesPerSecond.getAsInt() : "";
        run(server, "CHECKPOINT 'fast', TARGET 'blackhole'" + rate, _ -> Duration.ZERO, _ -> {});
    }

    private static void run(
            LocalServer server, String options, LongFunction<Duration> pauseAfterBytes, ArchiveReader reader)
            throws IOException, SQLException {
        Properties properties = LocalServer.forReplication();
        PGProperty.SOCKET_FACTORY.set(properties, GivenSocket.class.getName());
        // Unlike a plain socket, that of a channel ends a read when the thread is interrupted.
        try (Socket socket = SocketChannel.open().socket();
                Connection _ = ScopedValue.where(SOCKET, socket).call(() -> server.connect("postgres", properties))) {
            socket.setSoTimeout((int) MAX_SILENCE.toMillis());
            byte[] command = ("BASE_BACKUP (WAIT false, " + options + ")\0").getBytes(StandardCharsets.UTF_8);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.write(QUERY);
            out.writeInt(Integer.BYTES + command.length);
            out.write(command);
            BaseBackup archive = new BaseBackup(socket.getInputStream(), pauseAfterBytes);
            reader.read(archive);
            // The server reports damaged pages after the end of the archive.
            archive.transferTo(OutputStream.nullOutputStream());
        }
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(unread.get()) : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, unread.remaining());
        unread.get(bytes, offset, count);
        return count;
    }

    /** Returns false when the command has succeeded. Messages about positions and progress are skipped. */
    private boolean fill() throws IOException {
        while (!unread.hasRemaining() && !ended) {
            int type = messages.readUnsignedByte();
            byte[] body = new byte[messages.readInt() - Integer.BYTES];
            messages.readFully(body);
            BackgroundTask.noteProgress();
            if (type == ERROR) {
                throw new IOException(new ServerErrorMessage(new String(body, StandardCharsets.UTF_8)).getMessage());
            }
            if (type == COPY_DATA && body[0] == ARCHIVE_DATA) {
                unread = ByteBuffer.wrap(body).position(1);
                receivedBytes += body.length;
                // An interrupt ends the pause, and then the next read of the socket.
                LockSupport.parkNanos(pauseAfterBytes.apply(receivedBytes).toNanos());
            }
            ended = type == READY;
        }
        return !ended;
    }

    /** Gives the driver our socket. The driver creates this class by its name, and connects the socket itself. */
    public static final class GivenSocket extends SocketFactory {
        @Override
        public Socket createSocket() {
            return SOCKET.get();
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
            throw new UnsupportedOperationException();
        }
    }
}
