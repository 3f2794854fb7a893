package dev.anvil.gateway.backend.cache;

import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import java.util.List;

/** All change listeners. Operations of this gateway notify them directly instead of waiting for the catalogue. */
public record InvalidationListeners(List<InvalidationListener> all) {
    public InvalidationListeners {
        all = List.copyOf(all);
    }

    public void bucketChanged(BucketName bucket) {
        all.forEach(listener -> listener.bucketChanged(bucket));
    }

    public void credentialChanged(String clientId) {
        all.forEach(listener -> listener.credentialChanged(clientId));
    }

    public void identitiesChanged(TenantId tenant) {
        all.forEach(listener -> listener.identitiesChanged(tenant));
    }

    public void everythingChanged() {
        all.forEach(InvalidationListener::everythingChanged);
    }
}
