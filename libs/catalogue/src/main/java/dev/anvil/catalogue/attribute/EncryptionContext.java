package dev.anvil.catalogue.attribute;

/**
 * The encryption context of SSE-KMS: a JSON object with sorted names, so that equal pairs result in equal text. A key
 * can only be unwrapped with the context that it was wrapped with.
 */
public record EncryptionContext(String json) {
    public static final EncryptionContext NONE = new EncryptionContext("");
}
