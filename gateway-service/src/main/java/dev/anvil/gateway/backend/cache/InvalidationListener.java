package dev.anvil.gateway.backend.cache;

import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;

/** Is notified when cached data of the catalogue is outdated. */
public interface InvalidationListener {
    default void bucketChanged(BucketName bucket) {}

    default void credentialChanged(String clientId) {}

    default void roleChanged(String roleId) {}

    /** Users, groups, roles or policies of the tenant changed. */
    default void identitiesChanged(TenantId tenant) {}

    /** Changes may have been missed, so all cached data may be outdated. */
    void everythingChanged();
}
