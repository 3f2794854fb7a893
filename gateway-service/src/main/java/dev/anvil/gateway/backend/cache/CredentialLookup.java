package dev.anvil.gateway.backend.cache;

import dev.anvil.gateway.backend.catalogue.Credential;
import java.util.Optional;

/** Looks up credentials by access key id. The result may be a few seconds old. */
@FunctionalInterface
public interface CredentialLookup {
    Optional<Credential> find(String accessKeyId);
}
