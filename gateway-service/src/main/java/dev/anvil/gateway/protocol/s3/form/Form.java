package dev.anvil.gateway.protocol.s3.form;

import java.io.InputStream;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a form by lower-case name, and the file that follows them.
 *
 * @param bytesBeforeFile the size of the request up to the file
 */
record Form(Map<String, String> fields, String fileName, InputStream file, long bytesBeforeFile, int delimiterBytes) {
    Form {
        fields = Map.copyOf(fields);
    }

    Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name)).filter(value -> !value.isEmpty());
    }
}
