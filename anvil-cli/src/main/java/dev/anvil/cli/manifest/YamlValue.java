package dev.anvil.cli.manifest;

import dev.anvil.model.FailureMessage;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * A text, a list or a map of a manifest with its line. All scalars are texts, so that YAML cannot turn the user
 * {@code no} into a boolean, or the version of a policy into a date. The methods throw a {@link ManifestProblem}.
 */
final class YamlValue {
    private static final int MAX_CHARACTERS = 16 << 20;
    private static final int MAX_DEPTH = 30;

    private final int line;
    private final String name;
    private final @Nullable String text;
    private final List<YamlValue> items = new ArrayList<>();
    private final Map<String, YamlValue> fields = new LinkedHashMap<>();

    private YamlValue(int line, String name, @Nullable String text) {
        this.line = line;
        this.name = name;
        this.text = text;
    }

    static YamlValue read(InputStream file) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_CHARACTERS);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        try {
            Node root = new Yaml(options).compose(new UnicodeReader(file));
            if (root == null) {
                throw new ManifestProblem(1, "the file is empty");
            }
            return new Expansion().of(root, 1, "the file", 0);
        } catch (MarkedYAMLException e) {
            // Its message quotes the lines, which may contain a secret.
            String context = e.getContext() == null ? "" : e.getContext() + ", ";
            throw new ManifestProblem(e.getProblemMark().getLine() + 1, "invalid YAML: " + context + e.getProblem());
        } catch (YAMLException e) {
            throw new ManifestProblem(1, "invalid YAML: " + FailureMessage.of(e));
        }
    }

    /** Replaces aliases by copies, within the same limit as for the file. */
    private static final class Expansion {
        private static final int CHARACTERS_PER_NODE = 16;

        private long characters;

        YamlValue of(Node node, int line, String name, int depth) {
            String text =
                    node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL) ? scalar.getValue() : null;
            YamlValue value = new YamlValue(line, name, text);
            characters += CHARACTERS_PER_NODE + name.length() + (text == null ? 0 : text.length());
            if (depth > MAX_DEPTH || characters > MAX_CHARACTERS) {
                throw value.problem("the file is too large or too deeply nested");
            } else if (!node.getTag().startsWith(Tag.PREFIX)) {
                throw value.problem(name + " has a tag, which is not supported: quote a text that begins with '!'");
            } else if (node instanceof SequenceNode list) {
                list.getValue()
                        .forEach(item -> value.items.add(of(item, lineOf(item), "an item of " + name, depth + 1)));
            } else if (node instanceof MappingNode map) {
                addFields(value, map, depth + 1);
            }
            return value;
        }

        private void addFields(YamlValue value, MappingNode map, int depth) {
            for (NodeTuple entry : map.getValue()) {
                int line = lineOf(entry.getKeyNode());
                String key = of(entry.getKeyNode(), line, "a name", depth).text();
                if (value.fields.put(key, of(entry.getValueNode(), line, "'" + key + "'", depth)) != null) {
                    throw new ManifestProblem(line, "'" + key + "' occurs twice");
                }
            }
            YamlValue merged = value.fields.remove("<<");
            if (merged != null) {
                merged.items().forEach(defaults -> defaults.fields().forEach(value.fields::putIfAbsent));
            }
        }

        private static int lineOf(Node node) {
            return node.getStartMark().getLine() + 1;
        }
    }

    ManifestProblem problem(String message) {
        return new ManifestProblem(line, message);
    }

    boolean isText() {
        return text != null;
    }

    boolean is(String word) {
        return word.equals(text);
    }

    String text() {
        if (text == null) {
            throw problem(name + " must be a text");
        }
        return text;
    }

    /** @param parser throws an IllegalArgumentException whose message names the text */
    <T> T parse(Function<String, T> parser) {
        try {
            return parser.apply(text());
        } catch (IllegalArgumentException e) {
            throw problem(String.valueOf(e.getMessage()));
        }
    }

    String oneOf(String... words) {
        return Stream.of(words)
                .filter(text()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> problem(name + " must be " + String.join(" or ", words) + ", not '" + text + "'"));
    }

    /** A single value stands for a list with one item. */
    List<YamlValue> items() {
        return text == null && fields.isEmpty() ? items : List.of(this);
    }

    Map<String, YamlValue> fields() {
        if (text != null || !items.isEmpty()) {
            throw problem(name + " must consist of lines of the form NAME: VALUE");
        }
        return fields;
    }

    Optional<YamlValue> find(String field) {
        return Optional.ofNullable(fields.get(field));
    }

    YamlValue required(String field) {
        return Optional.ofNullable(fields().get(field))
                .orElseThrow(() -> problem(name + " lacks the field '" + field + "'"));
    }

    /** Returns the field, or else this value, as the location of a problem. */
    YamlValue at(String field) {
        return fields.getOrDefault(field, this);
    }

    /** Returns maps, lists and texts. */
    Object plain() {
        if (text != null) {
            return text;
        } else if (!items.isEmpty()) {
            return items.stream().map(YamlValue::plain).toList();
        }
        Map<String, Object> map = new LinkedHashMap<>();
        fields.forEach((key, value) -> map.put(key, value.plain()));
        return map;
    }
}
