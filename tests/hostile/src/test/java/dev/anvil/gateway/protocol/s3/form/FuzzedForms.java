package dev.anvil.gateway.protocol.s3.form;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;

/** Reads uploads by HTML forms. */
public final class FuzzedForms {
    private static final int MAX_FIELD_BYTES = 64 << 10;

    private FuzzedForms() {}

    public static void form(byte[] input) throws IOException {
        Form form = FormReader.read(new ByteArrayInputStream(input), "multipart/form-data; boundary=b");
        long kept = form.fields().entrySet().stream()
                .mapToLong(field -> field.getKey().length() + field.getValue().length())
                .sum();
        if (kept > MAX_FIELD_BYTES) {
            throw new AssertionError("fields of " + kept + " characters are kept");
        }
        form.file().transferTo(OutputStream.nullOutputStream());
    }

    public static void policy(byte[] input) {
        PostPolicy.parse(Base64.getEncoder().encodeToString(input));
    }
}
