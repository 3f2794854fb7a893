package dev.anvil.s3.xml;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the XML documents of requests. Document types, entities, malformed documents, and elements that the parser of
 * the document does not read result in MalformedXML.
 *
 * <p>A few bytes of XML can take hundreds of bytes of heap. The reader therefore limits what it keeps in memory,
 * whatever the length of the document: elements, text, names, and the input of a single token. Long lists are read with
 * {@link #parseList}, which keeps one item at a time.
 */
public final class XmlReader {
    private static final char BYTE_ORDER_MARK = '\ufeff';

    private static final int MAX_DEPTH = 32;
    /** More than the largest settings need: 100 CORS rules with 20 values each. */
    private static final int MAX_ELEMENTS = 4_096;

    /** An expression of S3 Select may have 256 KiB. */
    private static final int MAX_TEXT_CHARS = 260 * 1024;
    /** The number of different element and attribute names. S3's documents have at most 30. */
    private static final int MAX_NAMES = 256;

    private static final int MAX_ATTRIBUTES = 1_024;

    /** Null for a response, to which the limits do not apply. */
    private final @Nullable XmlTokenLimitInputStream input;

    private final XMLStreamReader reader;
    private final Deque<XmlElement> open = new ArrayDeque<>();
    private final Set<String> names = new HashSet<>();
    private int attributes;
    private int elementsInMemory;
    private int charsInMemory;

    private XmlReader(InputStream document) throws XMLStreamException {
        input = document instanceof XmlTokenLimitInputStream limited ? limited : null;
        reader = factory().createXMLStreamReader(decode(document));
        // XML 1.1 permits control characters, with which a stored document could not be read again.
        if (reader.getVersion() != null && !reader.getVersion().equals("1.0")) {
            throw new XMLStreamException("only XML 1.0 is supported");
        }
    }

    /** Decodes UTF-8 instead of the parser, which prints invalid bytes as an error on the terminal. */
    private static Reader decode(InputStream document) throws XMLStreamException {
        PushbackReader text = new PushbackReader(new InputStreamReader(document, StandardCharsets.UTF_8.newDecoder()));
        try {
            int first = text.read();
            if (first >= 0 && first != BYTE_ORDER_MARK) {
                text.unread(first);
            }
            return text;
        } catch (IOException e) {
            throw new XMLStreamException(e);
        }
    }

    /** Returns the root element of a document that Anvil has written itself. Its elements need not be read. */
    public static XmlElement parse(byte[] document) {
        return parse(new ByteArrayInputStream(document), null, Items.NONE);
    }

    /** Returns the root element of a response of a server. The caller has limited its length. */
    public static XmlElement parseResponse(byte[] document) throws IOException {
        try {
            return new XmlReader(new ByteArrayInputStream(document)).read(null, Items.NONE);
        } catch (XMLStreamException | S3ErrorException e) {
            throw new IOException("the response is not XML", e);
        }
    }

    /** Parses a document of a client, whose root element must have the expected name. */
    public static <T> T parse(byte[] document, String expectedRoot, Function<XmlElement, T> parser) {
        return readAll(parse(new ByteArrayInputStream(document), expectedRoot, Items.NONE), parser);
    }

    /** Parses a document of a client, whatever the name of its root element. */
    public static <T> T parse(byte[] document, Function<XmlElement, T> parser) {
        return readAll(parse(new ByteArrayInputStream(document), null, Items.NONE), parser);
    }

    /**
     * Reads a document of a client that consists of a list. Each child of the root with the name {@code item} is passed
     * to {@code consumer} and discarded. There must be between one and {@code max} of them.
     *
     * @param expectedRoot null if the root may have any name
     */
    public static void parseList(
            InputStream document, @Nullable String expectedRoot, String item, int max, Consumer<XmlElement> consumer) {
        parseList(document, expectedRoot, item, max, consumer, XmlElement::name);
    }

    /** @param parser receives the root with its other children */
    public static <T> T parseList(
            InputStream document,
            @Nullable String expectedRoot,
            String item,
            int max,
            Consumer<XmlElement> consumer,
            Function<XmlElement, T> parser) {
        Items items = new Items(item, max, consumer);
        XmlElement root = parse(document, expectedRoot, items);
        if (items.count == 0) {
            throw malformed();
        }
        return readAll(root, parser);
    }

    /** Elements are checked last, because the errors of the parser are more specific. */
    private static <T> T readAll(XmlElement root, Function<XmlElement, T> parser) {
        T parsed = parser.apply(root);
        root.requireAllRead();
        return parsed;
    }

    private static XmlElement parse(InputStream document, @Nullable String expectedRoot, Items items) {
        try {
            return new XmlReader(new XmlTokenLimitInputStream(document)).read(expectedRoot, items);
        } catch (XMLStreamException _) {
            throw malformed();
        }
    }

    private XmlElement read(@Nullable String expectedRoot, Items items) throws XMLStreamException {
        @Nullable XmlElement root = null;
        while (reader.hasNext()) {
            if (input != null) {
                input.nextToken();
            }
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    XmlElement element = start();
                    if (root == null) {
                        root = element;
                        require(expectedRoot == null || element.name().equals(expectedRoot));
                    } else if (!items.isItem(open.size(), element)) {
                        open.element().add(element);
                    }
                    open.push(element);
                    require(open.size() <= MAX_DEPTH);
                }
                case XMLStreamConstants.END_ELEMENT -> {
                    XmlElement element = open.pop();
                    if (items.isItem(open.size(), element)) {
                        items.accept(element);
                        elementsInMemory = 0;
                        charsInMemory = 0;
                    }
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE -> {
                    if (!open.isEmpty()) {
                        charsInMemory += reader.getTextLength();
                        requireWithinLimit(charsInMemory, MAX_TEXT_CHARS);
                        open.element().addText(reader.getText());
                    }
                }
                case XMLStreamConstants.DTD, XMLStreamConstants.ENTITY_REFERENCE -> throw malformed();
                case XMLStreamConstants.PROCESSING_INSTRUCTION -> requireWithinLimit(++attributes, MAX_ATTRIBUTES);
                default -> {
                    // Comments are ignored.
                }
            }
        }
        if (root == null) {
            throw malformed();
        }
        return root;
    }

    private XmlElement start() {
        requireWithinLimit(++elementsInMemory, MAX_ELEMENTS);
        attributes += reader.getAttributeCount() + reader.getNamespaceCount();
        requireWithinLimit(attributes, MAX_ATTRIBUTES);
        names.add(reader.getLocalName());
        Map<String, String> values = new LinkedHashMap<>();
        Set<String> withoutNamespace = new HashSet<>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributePrefix(i).isEmpty()) {
                withoutNamespace.add(reader.getAttributeLocalName(i));
            }
            names.add(reader.getAttributeLocalName(i));
            values.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
        }
        requireWithinLimit(names.size(), MAX_NAMES);
        return new XmlElement(reader.getLocalName(), values, withoutNamespace);
    }

    private void requireWithinLimit(int amount, int limit) {
        require(input == null || amount <= limit);
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw malformed();
        }
    }

    public static S3ErrorException malformed() {
        return new S3ErrorException(S3ErrorCode.MALFORMED_XML);
    }

    /** Created for each document, because factories are not thread-safe. */
    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, true);
        return factory;
    }

    /** The children of the root that are passed on one by one. */
    private static final class Items {
        /** No element has this name. */
        static final Items NONE = new Items("", 0, _ -> {});

        private final String name;
        private final int max;
        private final Consumer<XmlElement> consumer;
        private int count;

        Items(String name, int max, Consumer<XmlElement> consumer) {
            this.name = name;
            this.max = max;
            this.consumer = consumer;
        }

        /** @param depth the number of ancestors of the element */
        boolean isItem(int depth, XmlElement element) {
            return depth == 1 && element.name().equals(name);
        }

        void accept(XmlElement item) {
            require(++count <= max);
            consumer.accept(item);
            item.requireAllRead();
        }
    }
}
