package dev.anvil.gateway.operation.body;

import dev.anvil.model.io.BulkInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decodes {@code aws-chunked}: {@code size[;chunk-signature=hex] CRLF bytes CRLF}, repeated until a chunk of size 0,
 * followed by trailing headers. A single read never returns bytes of two chunks, so that a hash over the bytes read so
 * far covers exactly the chunk when {@link ChunkEndListener} is called.
 */
final class AwsChunkedStream extends BulkInputStream {
    private static final int MAX_LINE_BYTES = 1024;
    /** Together with the length of a line, this limits the size of all trailing headers. Empty lines count as well. */
    private static final int MAX_TRAILER_LINES = 32;

    private static final int MAX_SIZE_DIGITS = 15;
    private static final String SIGNATURE = "chunk-signature=";

    /** Receives the signature of each signed chunk after the last byte of the chunk was read. */
    interface ChunkEndListener {
        void onChunkEnd(String signature) throws IOException;
    }

    private final BufferedInputStream in;
    private final boolean signed;
    private final ChunkEndListener chunkEndListener;
    private final SequencedMap<String, String> trailers = new TreeMap<>();
    private final StringBuilder trailersAsSigned = new StringBuilder();
    private @Nullable String signature;
    private long leftInChunk;
    private boolean inChunk;
    private boolean ended;

    AwsChunkedStream(InputStream in, boolean signed, ChunkEndListener chunkEndListener) {
        this.in = new BufferedInputStream(in);
        this.signed = signed;
        this.chunkEndListener = chunkEndListener;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (length == 0) {
            return 0;
        }
        if (leftInChunk == 0 && !ended) {
            beginChunk();
        }
        if (ended) {
            return -1;
        }
        int read = in.read(bytes, offset, (int) Math.min(length, leftInChunk));
        if (read < 0) {
            throw truncated();
        }
        leftInChunk -= read;
        return read;
    }

    /** Returns the trailing headers by lower-case name; complete at the end of the stream. */
    SequencedMap<String, String> trailers() {
        return trailers;
    }

    /** Returns the trailing headers in the form that their signature covers, if the chunks are signed. */
    byte[] trailersAsSigned() {
        return trailersAsSigned.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void beginChunk() throws IOException {
        if (inChunk) {
            if (!readLine().isEmpty()) {
                throw malformed();
            }
            endChunk();
        }
        parseHeader(readLine());
        inChunk = true;
        if (leftInChunk == 0) {
            endChunk();
            readTrailers();
            ended = true;
        }
    }

    private void endChunk() throws IOException {
        if (signed) {
            chunkEndListener.onChunkEnd(Objects.requireNonNull(signature));
        }
    }

    private void parseHeader(String header) {
        int semicolon = header.indexOf(';');
        String size = semicolon < 0 ? header : header.substring(0, semicolon);
        String extension = semicolon < 0 ? "" : header.substring(semicolon + 1).strip();
        leftInChunk = parseSize(size.strip());
        if (signed) {
            if (!extension.startsWith(SIGNATURE)) {
                throw malformed();
            }
            signature = extension.substring(SIGNATURE.length());
        }
    }

    private static long parseSize(String hex) {
        if (hex.isEmpty() || hex.length() > MAX_SIZE_DIGITS) {
            throw malformed();
        }
        try {
            return HexFormat.fromHexDigitsToLong(hex);
        } catch (NumberFormatException _) {
            throw malformed();
        }
    }

    /** Ignores empty lines, because clients put them in different places. The trailing headers end the body. */
    private void readTrailers() throws IOException {
        int lines = 0;
        for (String line = readLineOrNull(); line != null; line = readLineOrNull()) {
            if (++lines > MAX_TRAILER_LINES) {
                throw new S3ErrorException(S3ErrorCode.MALFORMED_TRAILER);
            }
            if (line.isEmpty()) {
                continue;
            }
            int colon = line.indexOf(':');
            if (colon < 1) {
                throw new S3ErrorException(S3ErrorCode.MALFORMED_TRAILER);
            }
            String name = line.substring(0, colon).strip().toLowerCase(Locale.ROOT);
            String value = line.substring(colon + 1).strip();
            trailers.put(name, value);
            if (signed && !name.equals(DigestVerifyingStream.TRAILER_SIGNATURE)) {
                trailersAsSigned.append(name).append(':').append(value).append('\n');
            }
        }
    }

    private String readLine() throws IOException {
        String line = readLineOrNull();
        if (line == null) {
            throw truncated();
        }
        return line;
    }

    private @Nullable String readLineOrNull() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(128);
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                return line.size() == 0 ? null : text(line);
            }
            if (line.size() == MAX_LINE_BYTES) {
                throw malformed();
            }
            line.write(b);
        }
        return text(line);
    }

    private static String text(ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    private static S3ErrorException truncated() {
        return new S3ErrorException(S3ErrorCode.INCOMPLETE_BODY, "The request body ends in the middle of a chunk.");
    }

    private static S3ErrorException malformed() {
        return new S3ErrorException(S3ErrorCode.INCOMPLETE_BODY, "The request body is not well-formed aws-chunked.");
    }
}
