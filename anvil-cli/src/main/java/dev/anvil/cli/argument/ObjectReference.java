package dev.anvil.cli.argument;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A bucket with a key or prefix: {@code bucket/key} or {@code s3://bucket/key}. */
public record ObjectReference(String bucket, String key) {
    public static ObjectReference parse(String text) {
        String path = text.replaceFirst("^s3://", "");
        int slash = path.indexOf('/');
        return slash < 0
                ? new ObjectReference(path, "")
                : new ObjectReference(path.substring(0, slash), path.substring(slash + 1));
    }

    /** Returns the prefix of the folder with this name, which does not match its neighbours. */
    public String folder() {
        return key.isEmpty() || key.endsWith("/") ? key : key + "/";
    }

    /** Parses a reference that must contain a key. */
    public static final class WithKey implements ITypeConverter<ObjectReference> {
        @Override
        public ObjectReference convert(String text) {
            ObjectReference reference = parse(text);
            if (reference.bucket().isEmpty() || reference.key().isEmpty()) {
                throw new TypeConversionException("'" + text + "' is not an object: write BUCKET/KEY");
            }
            return reference;
        }
    }

    /** Parses a reference that may consist of a bucket only. */
    public static final class WithPrefix implements ITypeConverter<ObjectReference> {
        @Override
        public ObjectReference convert(String text) {
            ObjectReference reference = parse(text);
            if (reference.bucket().isEmpty()) {
                throw new TypeConversionException("'" + text + "' is not a bucket: write BUCKET or BUCKET/PREFIX");
            }
            return reference;
        }
    }

    @Override
    public String toString() {
        return bucket + "/" + key;
    }
}
