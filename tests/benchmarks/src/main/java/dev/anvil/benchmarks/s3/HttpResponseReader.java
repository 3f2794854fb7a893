package dev.anvil.benchmarks.s3;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads HTTP/1.1 responses from a connection. Bodies are counted and discarded, except the start of error documents.
 */
final class HttpResponseReader {
    private static final int MAX_TEXT_BYTES = 4 << 10;
    private static final int FIRST_FINAL_STATUS = 200;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;
    private static final String STATUS_LINE = "HTTP/1.";

    private final InputStream in;
    private final byte[] buffer;
    private int next;
    private int end;

    HttpResponseReader(InputStream in, int bufferBytes) {
        this.in = in;
        this.buffer = new byte[bufferBytes];
    }

    /** @param method the method of the request, which determines whether the response has a body */
    S3HttpResponse read(String method) throws IOException {
        Head head = Head.parse(takeHead());
        while (head.status() < FIRST_FINAL_STATUS) {
            head = Head.parse(takeHead());
        }
        StringBuilder text =
                S3HttpResponse.isFailure(head.status()) || method.equals("POST") ? new StringBuilder() : null;
        boolean hasBody = !method.equals("HEAD") && head.status() != NO_CONTENT && head.status() != NOT_MODIFIED;
        long bytes = hasBody ? readBody(head, text) : 0;
        boolean keepsConnection = !head.closes() && (!hasBody || head.chunked() || head.length() >= 0);
        return new S3HttpResponse(
                head.status(), bytes, text == null ? "" : text.toString(), head.etag(), keepsConnection);
    }

    private long readBody(Head head, @Nullable StringBuilder text) throws IOException {
        if (head.chunked()) {
            return readChunks(text);
        }
        if (head.length() >= 0) {
            take(head.length(), text);
            return head.length();
        }
        long bytes = 0;
        while (next < end || fill()) {
            int available = end - next;
            take(available, text);
            bytes += available;
        }
        return bytes;
    }

    private long readChunks(@Nullable StringBuilder text) throws IOException {
        long bytes = 0;
        while (true) {
            String line = takeLine();
            int semicolon = line.indexOf(';');
            long size = Long.parseLong((semicolon < 0 ? line : line.substring(0, semicolon)).trim(), 16);
            if (size == 0) {
                while (!takeLine().isEmpty()) {
                    // Trailers are ignored.
                }
                return bytes;
            }
            take(size, text);
            bytes += size;
            takeLine();
        }
    }

    private void take(long count, @Nullable StringBuilder text) throws IOException {
        long left = count;
        while (left > 0) {
            if (next == end && !fill()) {
                throw new IOException("the response ended " + left + " bytes early");
            }
            int available = (int) Math.min(left, end - next);
            if (text != null && text.length() < MAX_TEXT_BYTES) {
                text.append(new String(
                        buffer, next, Math.min(available, MAX_TEXT_BYTES - text.length()), StandardCharsets.UTF_8));
            }
            next += available;
            left -= available;
        }
    }

    /** Reads up to and including the empty line. */
    private String takeHead() throws IOException {
        int position = next;
        while (true) {
            for (; position + 3 < end; position++) {
                if (buffer[position] == '\r'
                        && buffer[position + 1] == '\n'
                        && buffer[position + 2] == '\r'
                        && buffer[position + 3] == '\n') {
                    String head = new String(buffer, next, position + 2 - next, StandardCharsets.ISO_8859_1);
                    next = position + 4;
                    return head;
                }
            }
            position -= compact();
            if (!fill()) {
                if (next == end) {
                    throw new EOFException("the connection was closed before the response");
                }
                throw new IOException("the connection was closed within the head of the response");
            }
        }
    }

    private String takeLine() throws IOException {
        int position = next;
        while (true) {
            for (; position + 1 < end; position++) {
                if (buffer[position] == '\r' && buffer[position + 1] == '\n') {
                    String line = new String(buffer, next, position - next, StandardCharsets.ISO_8859_1);
                    next = position + 2;
                    return line;
                }
            }
            position -= compact();
            if (!fill()) {
                throw new IOException("the connection was closed within a chunk of the response");
            }
        }
    }

    /** Moves the unread bytes to the front of the buffer. Returns the distance. */
    private int compact() throws IOException {
        int moved = next;
        System.arraycopy(buffer, next, buffer, 0, end - next);
        next = 0;
        end -= moved;
        if (end == buffer.length) {
            throw new IOException("the head of the response is longer than " + buffer.length + " bytes");
        }
        return moved;
    }

    /** Returns false at the end of the connection. */
    private boolean fill() throws IOException {
        if (next == end) {
            next = 0;
            end = 0;
        }
        int read = in.read(buffer, end, buffer.length - end);
        if (read < 0) {
            return false;
        }
        end += read;
        return true;
    }

    /**
     * The headers that determine how the response is read.
     *
     * @param length -1 if the response has no Content-Length
     */
    private record Head(int status, long length, String etag, boolean chunked, boolean closes) {
        static Head parse(String head) throws IOException {
            if (!head.startsWith(STATUS_LINE) || head.length() < 12) {
                throw new IOException(
                        "not an HTTP/1.1 response: " + head.lines().findFirst().orElse(""));
            }
            int status = Integer.parseInt(head, 9, 12, 10);
            String length = field(head, "content-length");
            String etag = field(head, "etag");
            return new Head(
                    status,
                    length == null ? -1 : Long.parseLong(length),
                    etag == null ? "" : etag,
                    has(head, "transfer-encoding", "chunked"),
                    has(head, "connection", "close") || head.charAt(7) == '0');
        }

        private static boolean has(String head, String name, String value) {
            String field = field(head, name);
            return field != null && field.toLowerCase(Locale.ROOT).contains(value);
        }

        private static @Nullable String field(String head, String name) {
            for (int line = head.indexOf('\n') + 1; line > 0; line = head.indexOf('\n', line) + 1) {
                if (head.regionMatches(true, line, name, 0, name.length())
                        && head.charAt(line + name.length()) == ':') {
                    return head.substring(line + name.length() + 1, head.indexOf('\r', line))
                            .trim();
                }
            }
            return null;
        }
    }
}
