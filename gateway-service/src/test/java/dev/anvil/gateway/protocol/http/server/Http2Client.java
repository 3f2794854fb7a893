package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A connection of HTTP/2 on which a test decides about each frame, including the flow control. */
final class Http2Client implements AutoCloseable {
    // https://www.rfc-editor.org/rfc/rfc9113#name-frame-definitions
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int WINDOW_UPDATE = 8;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    record Frame(int type, int flags, int stream, byte[] payload) {
        boolean endsStream() {
            return type == RST_STREAM || (flags & END_STREAM) != 0;
        }
    }

    private final Socket socket;
    private final DataInputStream in;

    Http2Client(Socket socket, int streamWindow) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        ByteBuffer settings = ByteBuffer.allocate(6).putShort((short) INITIAL_WINDOW_SIZE);
        send(SETTINGS, 0, 0, settings.putInt(streamWindow).array());
        credit(0, 1 << 30);
    }

    /** @param fields names and values in turn, each shorter than 127 bytes */
    void request(int stream, String method, String path, boolean last, String... fields) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        List<String> all =
                new ArrayList<>(List.of(":method", method, ":scheme", "http", ":path", path, ":authority", "x"));
        all.addAll(List.of(fields));
        for (int i = 0; i < all.size(); i++) {
            // A header that is not indexed, https://www.rfc-editor.org/rfc/rfc7541#section-6.2.2
            block.writeBytes(new byte[i % 2 == 0 ? 1 : 0]);
            block.write(all.get(i).length());
            block.writeBytes(all.get(i).getBytes(StandardCharsets.US_ASCII));
        }
        send(HEADERS, END_HEADERS | (last ? END_STREAM : 0), stream, block.toByteArray());
    }

    void data(int stream, byte[] bytes, boolean last) throws IOException {
        send(DATA, last ? END_STREAM : 0, stream, bytes);
    }

    void credit(int stream, int bytes) throws IOException {
        send(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
    }

    void ping(int count) throws IOException {
        ByteBuffer frames = ByteBuffer.allocate(17 * count);
        while (frames.hasRemaining()) {
            frames.putInt(8 << 8 | PING).put((byte) 0).putInt(0).putLong(0);
        }
        socket.getOutputStream().write(frames.array());
    }

    void cancel(int stream) throws IOException {
        send(RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});
    }

    private void send(int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length).putInt(payload.length << 8 | type);
        socket.getOutputStream()
                .write(frame.put((byte) flags).putInt(stream).put(payload).array());
    }

    /** Returns the next frame with a part of a response, or a reset. */
    Frame next() throws IOException {
        while (true) {
            int lengthAndType = in.readInt();
            Frame frame = new Frame(lengthAndType & 0xff, in.read(), in.readInt(), in.readNBytes(lengthAndType >>> 8));
            if (frame.type() == DATA || frame.type() == HEADERS || frame.type() == RST_STREAM) {
                return frame;
            }
        }
    }

    /** Returns the body of a response, and gives credit for each frame of it. */
    byte[] body(int stream) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            Frame frame = next();
            if (frame.stream() != stream) {
                continue;
            }
            assertThat(frame.type()).isNotEqualTo(RST_STREAM);
            body.writeBytes(frame.type() == DATA ? frame.payload() : new byte[0]);
            if (frame.endsStream()) {
                return body.toByteArray();
            }
            if (frame.type() == DATA) {
                credit(stream, frame.payload().length);
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
