package dev.anvil.gateway.memory;

import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The response that a client gets. The code is empty if it is not an error. Header names are in lower case.
 *
 * @param details further elements of an error document, beside code and message
 */
@SuppressWarnings("ArrayRecordComponent") // a borrowed buffer; records are not compared
public record Reply(int status, String code, Map<String, String> headers, byte[] bytes, Map<String, String> details) {
    static Reply of(S3ErrorException error) {
        Map<String, String> headers = new LinkedHashMap<>();
        error.headers().forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
        return new Reply(
                error.code().status(),
                error.code().code(),
                headers,
                error.text().getBytes(StandardCharsets.UTF_8),
                error.details());
    }

    public String header(String name) {
        return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    public XmlElement xml() {
        return XmlReader.parse(bytes);
    }

    /** Returns the text of a child of the root element, or an empty text if there is none. */
    public String element(String name) {
        return xml().text(name).orElse("");
    }
}
