package dev.anvil.standalone.node;

import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.tls.ClusterCertificates;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The key of the cluster's account at a certificate authority. It is derived from the cluster secret, so every node can
 * answer the challenges of all others, and a removed machine loses it when the secret is rotated.
 */
public final class AcmeAccountKey implements Supplier<KeyPair> {
    private static final String PURPOSE = "anvil-acme-account-v1";

    private final Supplier<String> clusterSecret;
    private String derivedFrom = "";
    private @Nullable KeyPair key;

    public AcmeAccountKey(Supplier<String> clusterSecret) {
        this.clusterSecret = clusterSecret;
    }

    /** The key is kept, because deriving it is slow and any client can request the answer to a challenge. */
    @Override
    public synchronized KeyPair get() {
        String secret = clusterSecret.get();
        if (key == null || !secret.equals(derivedFrom)) {
            try {
                key = ClusterCertificates.derivedKey(ClusterSecret.of(secret).stretched(), PURPOSE);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot derive the key of the ACME account", e);
            }
            derivedFrom = secret;
        }
        return key;
    }
}
