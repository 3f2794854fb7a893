package dev.anvil.gateway.peer;

import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.model.TenantId;

/** Converts tenants from protobuf messages. */
public final class TenantProtoConverter {
    private TenantProtoConverter() {}

    public static Tenant tenant(dev.anvil.admin.v1.Tenant message) {
        return new Tenant(
                TenantId.parse(message.getTenantId()),
                message.getName(),
                message.getDisplayName(),
                message.getEmail(),
                message.getCanonicalId(),
                message.getAccountId());
    }
}
