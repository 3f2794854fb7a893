package dev.anvil.gateway.protocol.http.server;

import dev.anvil.s3.error.S3ErrorException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessageDecoderResult;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests of one connection with Netty's parser, and refuses what that parser lets pass: other separators
 * and versions in the request line, heads that are too large as a whole, and invalid or endless chunk extensions.
 *
 * <p>The parser is not a handler of the pipeline, because it would then decode all pipelined requests at once. After an
 * exception the start of the next request is unknown, and the connection must be closed.
 */
final class Http1Decoder {
    /** The extensions and trailers of a body, in addition to the size line and the line break of each chunk. */
    private static final int MAX_EXTRA_BYTES = 8 << 10;

    private static final int BYTES_PER_CHUNK = 24;

    /** The parser keeps a buffer as large as its longest line, which an idle connection must not have. */
    private static final int MAX_KEPT_BYTES = 2 << 10;

    private static final String TOKEN = "[-!#$%&'*+.^_`|~0-9A-Za-z]++";

    /** Those of RFC 9112, without white space and escapes, which no client sends and proxies read differently. */
    private static final Pattern EXTENSIONS =
            Pattern.compile("(?:;" + TOKEN + "(?:=(?:" + TOKEN + "|\"[ !#-\\[\\]-~]*+\"))?+)++");

    private static final int MAX_SIZE_DIGITS = 16;
    private static final int LINE_BREAK_BYTES = 2;

    private static final String UNREADABLE = "An error occurred when parsing the HTTP request.";
    private static final HttpDecoderConfig CONFIG = new HttpDecoderConfig()
            .setMaxInitialLineLength(RequestHead.MAX_BYTES)
            .setMaxHeaderSize(RequestHead.MAX_BYTES)
            .setMaxChunkSize(Integer.MAX_VALUE)
            .setStrictLineParsing(true);

    interface BodySink {
        /** The data is valid only during the call. */
        void accept(ByteBuf data, boolean last);
    }

    private final List<Object> messages = new ArrayList<>(2);
    private Parser parser = new Parser();
    private int headBytes;
    private int fields;
    private boolean inBody;
    private long extraBytes;

    /** The bytes of the body before the size line of the next chunk. More than a body has, if none follows. */
    private long untilSizeLine;

    private final class Parser extends HttpRequestDecoder {
        Parser() {
            super(CONFIG);
        }

        /** Puts the next messages into the list, and returns the number of bytes that it has consumed. */
        int step(ChannelHandlerContext context, ByteBuf input) {
            int before = input.readableBytes();
            messages.clear();
            try {
                decode(context, input, messages);
            } catch (Exception e) {
                throw new IllegalStateException("the parser reports errors of clients as messages", e);
            }
            return before - input.readableBytes();
        }

        @Override
        protected String splitFirstWordInitialLine(byte[] line, int start, int length) {
            require(start == 0 && length < line.length && line[length] == ' ');
            return super.splitFirstWordInitialLine(line, start, length);
        }

        @Override
        protected String splitThirdWordInitialLine(byte[] line, int start, int length) {
            String version = super.splitThirdWordInitialLine(line, start, length);
            require(line[start - 1] == ' ' && (version.equals("HTTP/1.1") || version.equals("HTTP/1.0")));
            return version;
        }

        @Override
        protected AsciiString splitHeaderName(byte[] line, int start, int length) {
            if (++fields > RequestHead.MAX_FIELDS) {
                throw RequestHead.malformed("The request has more than " + RequestHead.MAX_FIELDS + " headers.");
            }
            return super.splitHeaderName(line, start, length);
        }
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw RequestHead.malformed(UNREADABLE);
        }
    }

    boolean isInBody() {
        return inBody;
    }

    /** Returns the memory of the part of a head that has been consumed, which is 0 between two requests. */
    long partialHeadBytes() {
        return inBody ? 0 : RequestHead.memoryOf(headBytes, fields);
    }

    /**
     * Returns the next head, or null if the input ends before it is complete.
     *
     * @throws S3ErrorException if it is malformed
     */
    @Nullable
    RequestHead readHead(ChannelHandlerContext context, ByteBuf input) {
        // Some clients end a body with a line break. It must not make the connection look unfinished.
        while (headBytes == 0 && input.readableBytes() >= 2 && input.getShort(input.readerIndex()) == 0x0d0a) {
            input.skipBytes(2);
        }
        headBytes += parser.step(context, input);
        if (messages.isEmpty()) {
            if (headBytes + input.readableBytes() > RequestHead.MAX_BYTES) {
                throw tooLarge();
            }
            return null;
        }
        HttpRequest request = (HttpRequest) messages.getFirst();
        inBody = messages.size() == 1;
        messages.forEach(ReferenceCountUtil::release);
        messages.clear();
        if (request.decoderResult().isFailure()) {
            throw switch (request.decoderResult().cause()) {
                case S3ErrorException refusal -> refusal;
                case TooLongFrameException _ -> tooLarge();
                default -> RequestHead.malformed(UNREADABLE);
            };
        }
        RequestHead head = RequestHead.of(request, request.protocolVersion().text(), headBytes);
        int lineBytes = ((HttpMessageDecoderResult) request.decoderResult()).initialLineLength();
        require(lineBytes == head.method().length() + request.uri().length() + "  HTTP/1.1".length());
        // Netty expects eight bytes after the head of an obsolete WebSocket handshake.
        require(inBody == (head.length() != 0));
        untilSizeLine = head.length() == RequestHead.UNKNOWN_LENGTH ? 0 : Long.MAX_VALUE;
        if (!inBody) {
            endRequest();
        }
        return head;
    }

    private static S3ErrorException tooLarge() {
        return RequestHead.malformed(
                "The request line and the headers have more than " + RequestHead.MAX_BYTES + " bytes.");
    }

    /** Passes on the part of the current body that the input contains. */
    void readBody(ChannelHandlerContext context, ByteBuf input, BodySink sink) throws MalformedBodyException {
        for (int consumed = 1; inBody && consumed > 0 && input.isReadable(); ) {
            if (untilSizeLine == 0) {
                untilSizeLine = checkSizeLine(input);
            }
            consumed = parser.step(context, input);
            untilSizeLine -= consumed;
            extraBytes += consumed;
            if (consumed == 0 && extraBytes + input.readableBytes() > MAX_EXTRA_BYTES) {
                throw new MalformedBodyException();
            }
            // The content of a chunk can come together with the failure of its end.
            while (!messages.isEmpty()) {
                pass((HttpContent) messages.removeFirst(), sink);
            }
        }
    }

    /** Returns the distance to the next size line, or 0 if this one is incomplete, and so is not consumed either. */
    private static long checkSizeLine(ByteBuf input) throws MalformedBodyException {
        int start = input.readerIndex();
        int lineFeed = input.indexOf(start, input.writerIndex(), (byte) '\n');
        if (lineFeed < 0) {
            return 0;
        }
        int at = start;
        long size = 0;
        for (; at - start < MAX_SIZE_DIGITS && HexFormat.isHexDigit(input.getByte(at)); at++) {
            size = size << 4 | HexFormat.fromHexDigit(input.getByte(at));
        }
        int rest = lineFeed - 1 - at;
        boolean valid = at > start
                && size >= 0
                && size <= Integer.MAX_VALUE
                && (rest == 0
                        || (rest > 0
                                && rest <= MAX_EXTRA_BYTES
                                && EXTENSIONS
                                        .matcher(input.getCharSequence(at, rest, StandardCharsets.ISO_8859_1))
                                        .matches()));
        if (!valid) {
            throw new MalformedBodyException();
        }
        return size == 0 ? Long.MAX_VALUE : lineFeed + 1L - start + size + LINE_BREAK_BYTES;
    }

    private void pass(HttpContent piece, BodySink sink) throws MalformedBodyException {
        try {
            extraBytes = Math.max(0, extraBytes - piece.content().readableBytes() - BYTES_PER_CHUNK);
            if (piece.decoderResult().isFailure() || extraBytes > MAX_EXTRA_BYTES) {
                throw new MalformedBodyException();
            }
            boolean last = piece instanceof LastHttpContent;
            if (last) {
                endRequest();
            }
            sink.accept(piece.content(), last);
        } finally {
            piece.release();
        }
    }

    private void endRequest() {
        if (headBytes > MAX_KEPT_BYTES || extraBytes > 0) {
            parser = new Parser();
        }
        inBody = false;
        headBytes = 0;
        fields = 0;
        extraBytes = 0;
    }
}
