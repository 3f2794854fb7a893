package dev.anvil.gateway.cache;

import dev.anvil.gateway.catalogue.Credential;
import java.util.Optional;

/** Looks up credentials by access key id. The result may be a few seconds old. */
@FunctionalInterface
public interface CredentialLookup {
    Optional<Credential> find(String accessKeyId);
}
