package dev.anvil.gateway.protocol.s3.encryption;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The encryption context in a header: a JSON object with text values, in Base64. */
final class EncryptionContextHeaderParser {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int MAX_CHARACTERS = 8192;

    private EncryptionContextHeaderParser() {}

    static EncryptionContext parse(String field) {
        if (field.length() > MAX_CHARACTERS) {
            throw invalid();
        }
        try {
            JsonNode pairs =
                    JSON.readTree(new String(Base64.getDecoder().decode(field.strip()), StandardCharsets.UTF_8));
            if (!pairs.isObject()) {
                throw invalid();
            }
            SortedMap<String, String> sorted = new TreeMap<>();
            for (Map.Entry<String, JsonNode> pair : pairs.properties()) {
                if (!pair.getValue().isString()) {
                    throw invalid();
                }
                sorted.put(pair.getKey(), pair.getValue().asString());
            }
            return sorted.isEmpty() ? EncryptionContext.NONE : new EncryptionContext(JSON.writeValueAsString(sorted));
        } catch (JacksonException | IllegalArgumentException _) {
            throw invalid();
        }
    }

    private static S3ErrorException invalid() {
        return S3ErrorException.invalidArgument(
                "The encryption context must be a JSON object with string values, encoded in Base64, of at most "
                        + MAX_CHARACTERS + " characters.",
                EncryptionHeaders.CONTEXT);
    }
}
