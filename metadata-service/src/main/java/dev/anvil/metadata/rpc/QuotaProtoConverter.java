package dev.anvil.metadata.rpc;

import dev.anvil.metadata.tenant.QuotaChange;

/** Reads changes of quotas from protobuf messages. */
final class QuotaProtoConverter {
    private QuotaProtoConverter() {}

    static QuotaChange change(dev.anvil.admin.v1.QuotaChange change) {
        return new QuotaChange(
                change.hasBytes() ? change.getBytes() : null, change.hasObjects() ? change.getObjects() : null);
    }
}
