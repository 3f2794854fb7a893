package dev.anvil.s3.xml;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An element of a request document. Names have no namespace prefix, because clients differ in the namespaces that they
 * use. Records which children, attributes and texts were read, so that a document with others can be refused.
 */
public final class XmlElement {
    private final String name;
    private final Map<String, String> attributes;
    private final Set<String> unreadAttributes;
    private final List<XmlElement> children = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private boolean read;
    private boolean textRead;

    /** @param mustBeRead excludes attributes with a namespace, which XML libraries add, such as a schema's location */
    XmlElement(String name, Map<String, String> attributes, Set<String> mustBeRead) {
        this.unreadAttributes = mustBeRead;
        this.name = name;
        this.attributes = Map.copyOf(attributes);
    }

    void add(XmlElement child) {
        children.add(child);
    }

    void addText(String more) {
        text.append(more);
    }

    public String name() {
        return name;
    }

    public Optional<String> attribute(String attribute) {
        unreadAttributes.remove(attribute);
        return Optional.ofNullable(attributes.get(attribute));
    }

    /** Returns all children. They count as read, so the caller must refuse unknown names. */
    public List<XmlElement> children() {
        children.forEach(child -> child.read = true);
        return List.copyOf(children);
    }

    public List<XmlElement> children(String childName) {
        List<XmlElement> found =
                children.stream().filter(child -> child.name.equals(childName)).toList();
        found.forEach(child -> child.read = true);
        return found;
    }

    /** Returns the first child with this name. Others do not count as read. */
    public Optional<XmlElement> child(String childName) {
        Optional<XmlElement> found =
                children.stream().filter(child -> child.name.equals(childName)).findFirst();
        found.ifPresent(child -> child.read = true);
        return found;
    }

    /** Accepts children that S3 permits and that have no effect. */
    public void ignore(String childName) {
        children(childName).forEach(child -> child.textRead = true);
    }

    /** Refuses a child that S3 defines and that Anvil does not implement. */
    public void refuse(String childName, String advice) {
        if (child(childName).isPresent()) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED, "The element '" + childName + "' is not implemented. " + advice);
        }
    }

    /**
     * Refuses the document if it contains an element, attribute or text that was not read. Without it, the document
     * could mean something else: a misspelled restriction would leave a bucket public.
     */
    public void requireAllRead() {
        if (!textRead && !text.toString().isBlank()) {
            throw new S3ErrorException(
                    S3ErrorCode.MALFORMED_XML,
                    "The element '" + name + "' contains text between its elements. Nothing was changed.");
        }
        if (!unreadAttributes.isEmpty()) {
            throw new S3ErrorException(
                    S3ErrorCode.MALFORMED_XML,
                    "The attribute '" + unreadAttributes.iterator().next() + "' of '" + name
                            + "' is unknown. Nothing was changed.");
        }
        for (XmlElement child : children) {
            if (!child.read) {
                throw new S3ErrorException(
                        S3ErrorCode.MALFORMED_XML,
                        "The element '" + child.name + "' is unknown or repeated in '" + name
                                + "'. Nothing was changed.");
            }
            child.requireAllRead();
        }
    }

    /** Returns the text of a child element without trimming, because spaces can be part of a key. */
    public Optional<String> text(String childName) {
        return child(childName).map(XmlElement::text);
    }

    /** Returns the text of a child that the schema requires, without surrounding spaces. */
    public String requiredText(String childName) {
        return requiredChild(childName).text().strip();
    }

    public XmlElement requiredChild(String childName) {
        return child(childName).orElseThrow(XmlReader::malformed);
    }

    public String text() {
        textRead = true;
        return text.toString();
    }
}
