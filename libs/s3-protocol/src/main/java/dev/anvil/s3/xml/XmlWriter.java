package dev.anvil.s3.xml;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes an XML document as a stream. The caller closes the elements that it opens; {@link #finish} fails if elements
 * are still open, because a truncated listing that looks complete is worse than an error.
 */
public final class XmlWriter {
    /** The namespace of S3's documents. Error documents have none. */
    public static final String S3_NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";

    private static final int BUFFER_CHARS = 8 * 1024;

    private final OutputStream out;
    private final StringBuilder buffer = new StringBuilder(BUFFER_CHARS + 256);
    private final Deque<String> open = new ArrayDeque<>();

    public XmlWriter(OutputStream out) {
        this.out = out;
        buffer.append("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    }

    /** Returns a small document as text. */
    public static String document(Consumer<XmlWriter> content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        XmlWriter xml = new XmlWriter(out);
        content.accept(xml);
        xml.finish();
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Opens the root element in S3's namespace. */
    public XmlWriter openRoot(String name) {
        buffer.append('<').append(name).append(" xmlns=\"").append(S3_NAMESPACE).append("\">");
        open.push(name);
        return this;
    }

    public XmlWriter open(String name) {
        buffer.append('<').append(name).append('>');
        open.push(name);
        flushIfLong();
        return this;
    }

    /** Opens an element with attributes, given as name, value, name, value. */
    public XmlWriter openWith(String name, String... attributes) {
        if (attributes.length % 2 != 0) {
            throw new IllegalArgumentException("an attribute of " + name + " has no value");
        }
        buffer.append('<').append(name);
        for (int i = 0; i < attributes.length; i += 2) {
            buffer.append(' ').append(attributes[i]).append("=\"");
            XmlText.escape(attributes[i + 1], buffer);
            buffer.append('"');
        }
        buffer.append('>');
        open.push(name);
        return this;
    }

    public XmlWriter close() {
        buffer.append("</").append(open.pop()).append('>');
        flushIfLong();
        return this;
    }

    /** Writes text within the open element. */
    public XmlWriter text(String text) {
        XmlText.escape(text, buffer);
        return this;
    }

    /** Writes elements that are XML already. */
    public XmlWriter fragment(String xml) {
        buffer.append(xml);
        flushIfLong();
        return this;
    }

    public XmlWriter element(String name, String text) {
        buffer.append('<').append(name).append('>');
        XmlText.escape(text, buffer);
        buffer.append("</").append(name).append('>');
        flushIfLong();
        return this;
    }

    public XmlWriter element(String name, long number) {
        open(name);
        buffer.append(number);
        return close();
    }

    public XmlWriter element(String name, boolean value) {
        return element(name, Boolean.toString(value));
    }

    public XmlWriter element(String name, Instant instant) {
        // A listing has a thousand of them, and a DateTimeFormatter is several times slower.
        LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
        open(name);
        number(time.getYear(), 1_000, '-');
        number(time.getMonthValue(), 10, '-');
        number(time.getDayOfMonth(), 10, 'T');
        number(time.getHour(), 10, ':');
        number(time.getMinute(), 10, ':');
        number(time.getSecond(), 10, '.');
        number(instant.getNano() / 1_000_000, 100, 'Z');
        return close();
    }

    /** Writes a number with leading zeros up to the length of {@code width}, and the character that follows it. */
    private void number(int value, int width, char next) {
        for (int limit = width; limit > Math.max(value, 1); limit /= 10) {
            buffer.append('0');
        }
        buffer.append(value).append(next);
    }

    /** Writes the element unless the text is null. */
    public XmlWriter optional(String name, @Nullable String text) {
        return text == null ? this : element(name, text);
    }

    public void finish() {
        if (!open.isEmpty()) {
            throw new IllegalStateException("the XML document ends inside " + open);
        }
        flush();
    }

    private void flushIfLong() {
        if (buffer.length() >= BUFFER_CHARS) {
            flush();
        }
    }

    private void flush() {
        try {
            out.write(buffer.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        buffer.setLength(0);
    }
}
