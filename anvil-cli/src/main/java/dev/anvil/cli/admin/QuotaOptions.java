package dev.anvil.cli.admin;

import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.cli.argument.SizeLimitConverter;
import dev.anvil.status.QuotaProtoConverter;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the quota of a tenant or bucket. */
final class QuotaOptions {
    @Option(
            names = "--quota-bytes",
            paramLabel = "SIZE",
            converter = SizeLimitConverter.class,
            description = "The maximum size of all versions: 500GB, 2TiB, or none.")
    private @Nullable OptionalLong bytes;

    @Option(
            names = "--quota-objects",
            paramLabel = "N",
            converter = SizeLimitConverter.class,
            description = "The maximum number of objects, or none.")
    private @Nullable OptionalLong objects;

    QuotaChange toUpdate() {
        QuotaChange.Builder change = QuotaChange.newBuilder();
        if (bytes != null) {
            change.setBytes(bytes.orElse(QuotaProtoConverter.NO_LIMIT));
        }
        if (objects != null) {
            change.setObjects(objects.orElse(QuotaProtoConverter.NO_LIMIT));
        }
        return change.build();
    }

    boolean isPresent() {
        return bytes != null || objects != null;
    }
}
