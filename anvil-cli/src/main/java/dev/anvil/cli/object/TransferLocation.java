package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The source or the target of a transfer. */
sealed interface TransferLocation {
    String SCHEME = "s3://";

    /** A path, which is a folder if it was written with a slash at its end. */
    record Local(Path path, boolean folder) implements TransferLocation {
        @Override
        public String toString() {
            return path.toString();
        }
    }

    record Remote(String bucket, String key) implements TransferLocation {
        static Remote of(ObjectReference reference) {
            return new Remote(reference.bucket(), reference.key());
        }

        boolean isFolder() {
            return equals(asFolder());
        }

        /** The folder {@code a} contains {@code a/b}, but not {@code ab}. */
        Remote asFolder() {
            return new Remote(bucket, new ObjectReference(bucket, key).folder());
        }

        @Override
        public String toString() {
            return SCHEME + bucket + "/" + key;
        }
    }

    /** Standard input as a source, standard output as a target. */
    record Pipe() implements TransferLocation {
        @Override
        public String toString() {
            return "-";
        }
    }

    private static TransferLocation local(String text) {
        if (text.isEmpty()) {
            // Java would use the current folder, and the cause is usually a variable that is not set.
            throw new TypeConversionException("the path is empty");
        }
        return text.equals("-") ? new Pipe() : new Local(Path.of(text), text.endsWith("/"));
    }

    /** Objects need their scheme, because a guess could overwrite or delete the wrong files. */
    final class Converter implements ITypeConverter<TransferLocation> {
        @Override
        public TransferLocation convert(String text) {
            return text.startsWith(SCHEME) ? Remote.of(new ObjectReference.WithPrefix().convert(text)) : local(text);
        }
    }
}
