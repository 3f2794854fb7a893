package dev.anvil.gateway.protocol.s3;

import dev.anvil.s3.http.HttpDates;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A response: status, headers in order, and body. */
public record S3Response(int status, List<Header> headers, Body body) {

    /** The length of streams that are sent in chunks. */
    public static final long UNKNOWN_LENGTH = -1;

    /** A header. */
    public record Header(String name, String value) {}

    /** The body of a response. */
    public sealed interface Body {
        record None() implements Body {}

        record Xml(Consumer<XmlWriter> document) implements Body {}

        /** @param trailer a field that follows the body, which is then sent in chunks */
        record Text(String text, @Nullable Header trailer) implements Body {}

        /** A document in another format, such as JSON. */
        record Document(Writer writer) implements Body {}

        /**
         * The content of an object, which is read while it is sent. A failure after the first byte closes the
         * connection.
         *
         * @param length in bytes, or {@link #UNKNOWN_LENGTH}
         */
        record Stream(long length, Writer writer) implements Body {}
    }

    /** Writes a body. Called at most once; that of a stream is not called for HEAD requests. */
    @FunctionalInterface
    public interface Writer {
        void writeTo(OutputStream out) throws IOException;
    }

    public S3Response {
        headers = List.copyOf(headers);
    }

    public static S3Response status(int status) {
        return new S3Response(status, List.of(), new Body.None());
    }

    public static S3Response ok() {
        return status(200);
    }

    public static S3Response noContent() {
        return status(204);
    }

    /** Adds a header unless the value is null. */
    public S3Response header(String name, @Nullable String value) {
        if (value == null) {
            return this;
        }
        List<Header> more = new ArrayList<>(headers);
        more.add(new Header(name, value));
        return new S3Response(status, more, body);
    }

    public S3Response header(String name, long value) {
        return header(name, Long.toString(value));
    }

    /** Adds a date in the format of {@code Last-Modified}. */
    public S3Response header(String name, Instant value) {
        return header(name, HttpDates.format(value));
    }

    public S3Response withStatus(int replacement) {
        return new S3Response(replacement, headers, body);
    }

    public Optional<String> firstHeader(String name) {
        return headers.stream()
                .filter(header -> header.name().equalsIgnoreCase(name))
                .map(Header::value)
                .findFirst();
    }

    public S3Response xml(Consumer<XmlWriter> document) {
        return new S3Response(status, headers, new Body.Xml(document));
    }

    public S3Response text(String text) {
        return new S3Response(status, headers, new Body.Text(text, null));
    }

    public S3Response text(String text, Header trailer) {
        return new S3Response(status, headers, new Body.Text(text, trailer));
    }

    public S3Response document(Writer writer) {
        return new S3Response(status, headers, new Body.Document(writer));
    }

    public S3Response stream(long length, Writer writer) {
        return new S3Response(status, headers, new Body.Stream(length, writer));
    }
}
