package dev.anvil.client;

import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * An element of a response of S3, IAM or STS. An element that does not exist is empty, because they omit what has no
 * value.
 */
public record XmlResponseElement(String name, String text, List<XmlResponseElement> children) {
    public static final XmlResponseElement ABSENT = new XmlResponseElement("", "", List.of());

    public static XmlResponseElement parse(byte[] xml) throws IOException {
        return of(XmlReader.parseResponse(xml));
    }

    public static XmlResponseElement parse(String xml) throws IOException {
        return parse(xml.getBytes(StandardCharsets.UTF_8));
    }

    private static XmlResponseElement of(XmlElement element) {
        List<XmlResponseElement> children =
                element.children().stream().map(XmlResponseElement::of).toList();
        return new XmlResponseElement(element.name(), children.isEmpty() ? element.text() : "", children);
    }

    public XmlResponseElement child(String childName) {
        return children.stream()
                .filter(child -> child.name.equals(childName))
                .findFirst()
                .orElse(ABSENT);
    }

    /** Returns the first element with this name at any depth. */
    public XmlResponseElement find(String elementName) {
        return findAll(elementName).findFirst().orElse(ABSENT);
    }

    /** Returns the elements with this name at any depth. */
    public Stream<XmlResponseElement> findAll(String elementName) {
        return children.stream()
                .flatMap(child -> child.name.equals(elementName) ? Stream.of(child) : child.findAll(elementName));
    }

    /** Returns the items of a list. */
    public List<XmlResponseElement> members(String childName) {
        return child(childName).children;
    }

    public String text(String childName) {
        return child(childName).text;
    }

    /** Returns a policy or a key, which is percent-encoded. */
    public String decoded(String childName) {
        return URLDecoder.decode(text(childName), StandardCharsets.UTF_8);
    }

    public Instant time(String childName) {
        return Instant.parse(text(childName));
    }

    /** Responses may contain secrets. */
    @Override
    public String toString() {
        return "<" + name + ">";
    }
}
