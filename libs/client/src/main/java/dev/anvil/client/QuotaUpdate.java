package dev.anvil.client;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The change of a quota: null leaves a limit unchanged, an empty value removes it. */
public record QuotaUpdate(
        @Nullable OptionalLong bytes, @Nullable OptionalLong objects) {
    dev.anvil.admin.v1.QuotaChange toProto() {
        dev.anvil.admin.v1.QuotaChange.Builder change = dev.anvil.admin.v1.QuotaChange.newBuilder();
        if (bytes != null) {
            change.setBytes(bytes.orElse(-1));
        }
        if (objects != null) {
            change.setObjects(objects.orElse(-1));
        }
        return change.build();
    }
}
