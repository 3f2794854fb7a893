package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.select.sql.AttributePath;
import dev.anvil.select.sql.Row;
import dev.anvil.select.sql.Value;
import dev.anvil.select.sql.WorkLimit;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads a sequence of JSON documents, and returns the values that the FROM clause selects in each of them. */
final class JsonRowReader implements RowReader {
    /** Without a table of names, which would grow with each new name in the object. */
    static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private final DocumentLimit in;
    private final JsonParser parser;
    private final AttributePath source;
    private Iterator<JsonNode> records = Collections.emptyIterator();

    JsonRowReader(InputStream in, AttributePath source) {
        this.in = new DocumentLimit(in);
        this.parser = JSON.createParser(new Utf8Reader(this.in));
        this.source = source;
    }

    /**
     * Limits the length of a document and the memory of its nodes, with the tolerance of the parser's buffer. An empty
     * object has two characters, and needs 80 bytes of the heap.
     */
    private static final class DocumentLimit extends FilterInputStream {
        private static final int MAX_NODE_BYTES = 16 << 20;
        private static final int OBJECT_BYTES = 80;
        private static final int ARRAY_BYTES = 48;
        private static final int ATTRIBUTE_BYTES = 128;
        private static final int ELEMENT_BYTES = 32;

        private int bytes;
        private int nodeBytes;

        DocumentLimit(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (bytes > MAX_RECORD_LENGTH) {
                throw new S3ErrorException(S3ErrorCode.OVER_MAX_RECORD_SIZE);
            }
            int count = super.read(buffer, offset, length);
            bytes += Math.max(count, 0);
            for (int i = offset; i < offset + count; i++) {
                nodeBytes += nodeBytes(buffer[i]);
            }
            if (nodeBytes > MAX_NODE_BYTES) {
                throw new S3ErrorException(
                        S3ErrorCode.OVER_MAX_RECORD_SIZE, "A JSON document has too many objects and attributes.");
            }
            return count;
        }

        /** Also counts these characters in strings, where they are seldom. */
        private static int nodeBytes(byte character) {
            return switch (character) {
                case '{' -> OBJECT_BYTES;
                case '[' -> ARRAY_BYTES;
                case ':' -> ATTRIBUTE_BYTES;
                case ',' -> ELEMENT_BYTES;
                default -> 0;
            };
        }

        void startDocument() {
            bytes = 0;
            nodeBytes = 0;
        }
    }

    @Override
    public @Nullable Row next() throws IOException {
        while (!records.hasNext()) {
            in.startDocument();
            try {
                if (parser.nextToken() == null) {
                    return null;
                }
                records = select(JSON.readTree(parser)).iterator();
            } catch (JacksonIOException e) {
                throw e.getCause();
            } catch (JacksonException e) {
                throw new S3ErrorException(
                        S3ErrorCode.JSON_PARSING_ERROR, "The object is not valid JSON: " + e.getOriginalMessage());
            }
        }
        return new JsonRow(records.next());
    }

    /** A wildcard without matches results in one value, which is missing, as on AWS. */
    private List<JsonNode> select(JsonNode document) {
        List<JsonNode> selected = List.of(document);
        for (AttributePath.Step step : source.steps()) {
            List<JsonNode> next = new ArrayList<>();
            for (JsonNode node : selected) {
                if (step instanceof AttributePath.Step.Wildcard && !node.isEmpty()) {
                    next.addAll(node.values());
                } else {
                    next.add(JsonRow.child(node, step));
                }
            }
            selected = next;
        }
        return selected;
    }

    private record JsonRow(JsonNode value) implements Row {
        private static final String ITSELF = "_1";

        @Override
        public Value get(AttributePath path, WorkLimit evaluationLimit) {
            JsonNode node = value;
            for (int i = 0; i < path.steps().size(); i++) {
                AttributePath.Step step = path.steps().get(i);
                evaluationLimit.add(node.size());
                JsonNode next = child(node, step);
                boolean itself = i == 0
                        && next.isMissingNode()
                        && step instanceof AttributePath.Step.Name name
                        && name.text().equals(ITSELF);
                node = itself ? node : next;
            }
            return Value.of(node);
        }

        static JsonNode child(JsonNode node, AttributePath.Step step) {
            return switch (step) {
                case AttributePath.Step.Index index -> node.path(index.index());
                case AttributePath.Step.Wildcard _ -> MissingNode.getInstance();
                case AttributePath.Step.Name name -> {
                    JsonNode exact = node.path(name.text());
                    yield exact.isMissingNode() && !name.quoted() ? ignoringCase(node, name) : exact;
                }
            };
        }

        private static JsonNode ignoringCase(JsonNode node, AttributePath.Step.Name name) {
            for (Map.Entry<String, JsonNode> property : node.properties()) {
                if (name.matches(property.getKey())) {
                    return property.getValue();
                }
            }
            return MissingNode.getInstance();
        }

        @Override
        public List<Column> columns() {
            if (!value.isObject()) {
                return value.isMissingNode() ? List.of() : List.of(new Column(ITSELF, Value.of(value)));
            }
            List<Column> columns = new ArrayList<>(value.size());
            value.properties()
                    .forEach(property -> columns.add(new Column(property.getKey(), Value.of(property.getValue()))));
            return columns;
        }
    }
}
