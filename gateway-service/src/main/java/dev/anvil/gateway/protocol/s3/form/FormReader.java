package dev.anvil.gateway.protocol.s3.form;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code multipart/form-data} up to the file. Fields after the file are ignored. */
final class FormReader {
    /** S3's limit for everything before the file. */
    private static final int MAX_BEFORE_FILE = 20 * 1024;

    private static final Pattern BOUNDARY = Pattern.compile("boundary=(?:\"([^\"]{1,70})\"|([^;\\s]{1,70}))");
    private static final Pattern NAME = Pattern.compile("\\bname=\"([^\"]*)\"");
    private static final Pattern FILE_NAME = Pattern.compile("\\bfilename=\"([^\"]*)\"");
    private static final byte[] CRLF = {'\r', '\n'};

    private final DelimitedStream parts;
    private final int delimiterBytes;
    private long bytesRead;

    private FormReader(InputStream body, String boundary) {
        byte[] delimiter = ("\r\n--" + boundary).getBytes(StandardCharsets.UTF_8);
        // The first delimiter may be at the very beginning, without a preceding line break.
        this.parts = new DelimitedStream(new SequenceInputStream(new ByteArrayInputStream(CRLF), body), delimiter);
        this.delimiterBytes = delimiter.length;
        this.bytesRead = -CRLF.length;
    }

    static Form read(InputStream body, String contentType) throws IOException {
        Matcher matcher = BOUNDARY.matcher(contentType);
        if (!contentType.toLowerCase(Locale.ROOT).startsWith("multipart/form-data") || !matcher.find()) {
            throw new S3ErrorException(S3ErrorCode.PRECONDITION_FAILED)
                    .with("Condition", "Bucket POST must be of the enclosure-type multipart/form-data");
        }
        String boundary = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
        return new FormReader(body, boundary).read();
    }

    private Form read() throws IOException {
        Map<String, String> fields = new LinkedHashMap<>();
        readText();
        parts.next();
        while (hasNextPart()) {
            String disposition = readDisposition();
            String name =
                    match(NAME, disposition).orElseThrow(FormReader::malformed).toLowerCase(Locale.ROOT);
            if (name.isEmpty()) {
                throw malformed();
            }
            if (name.equals("file")) {
                return new Form(
                        fields,
                        match(FILE_NAME, disposition).map(FormReader::baseName).orElse(""),
                        parts,
                        bytesRead,
                        delimiterBytes);
            }
            fields.put(name, readText());
            parts.next();
        }
        throw S3ErrorException.invalidArgument("POST requires exactly one file upload per request.", "file", "0");
    }

    /** A delimiter is followed by a line break, or by two dashes after the last part. */
    private boolean hasNextPart() throws IOException {
        int first = readByte();
        int second = readByte();
        if (first == '-' && second == '-') {
            return false;
        }
        if (first != '\r' || second != '\n') {
            throw malformed();
        }
        bytesRead += delimiterBytes;
        return true;
    }

    private String readDisposition() throws IOException {
        String disposition = "";
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-disposition:")) {
                disposition = line;
            }
        }
        return disposition;
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int b = readByte(); b != '\n'; b = readByte()) {
            line.append((char) b);
        }
        String latin1 = line.toString().stripTrailing();
        return new String(latin1.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private String readText() throws IOException {
        // The line break that was inserted before the body does not count.
        byte[] bytes = parts.readNBytes(MAX_BEFORE_FILE + CRLF.length + 1);
        count(bytes.length);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private int readByte() throws IOException {
        int b = parts.read();
        if (b < 0) {
            throw malformed();
        }
        count(1);
        return b;
    }

    private void count(int bytes) {
        bytesRead += bytes;
        if (bytesRead > MAX_BEFORE_FILE) {
            throw new S3ErrorException(S3ErrorCode.MAX_POST_PRE_DATA_LENGTH_EXCEEDED);
        }
    }

    private static Optional<String> match(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Some browsers send the whole path. */
    private static String baseName(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    private static S3ErrorException malformed() {
        return new S3ErrorException(S3ErrorCode.MALFORMED_POST_REQUEST);
    }
}
