package dev.anvil.runtime.tls;

import java.util.Optional;

/** Reports on the renewal of the certificate for clients. Only {@code anvil up} has this bean. */
@FunctionalInterface
public interface CertificateRenewal {
    /** Returns why the last attempt to obtain or load a new certificate has failed; empty if it has succeeded. */
    Optional<String> failure();
}
