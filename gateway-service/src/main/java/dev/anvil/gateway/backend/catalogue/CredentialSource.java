package dev.anvil.gateway.backend.catalogue;

import java.util.Optional;

/** Looks up users by their client id, which S3 calls the access key id. */
public interface CredentialSource {
    Optional<Credential> find(String clientId);
}
