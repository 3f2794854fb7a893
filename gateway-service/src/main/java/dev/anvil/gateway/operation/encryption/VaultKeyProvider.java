package dev.anvil.gateway.operation.encryption;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.FindingSource;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.vault.VaultClient;
import dev.anvil.runtime.vault.VaultSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the vault wrap the data keys, if there is one. Data keys from before remain readable. Nothing is cached, so a
 * revoked token takes effect at once.
 */
final class VaultKeyProvider implements KeyProvider, FindingSource, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(VaultKeyProvider.class);
    private static final Duration CHECK_PAUSE = Duration.ofSeconds(30);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(7);
    private static final String CHECK = "check";

    private final KeyProvider local;
    private final @Nullable VaultClient vault;
    private final boolean tokenIsReplaceable;
    private volatile List<Finding> findings = List.of();

    VaultKeyProvider(KeyProvider local, VaultSettings settings) {
        this.local = local;
        this.vault = settings.isEnabled() ? new VaultClient(settings) : null;
        this.tokenIsReplaceable = !settings.tokenFile().isEmpty();
    }

    @Override
    public boolean has(KmsKeyReference key) {
        return local.has(key);
    }

    @Override
    public String wrap(KmsKeyReference key, EncryptionContext context, byte[] dataKey) {
        return vault == null
                ? local.wrap(key, context, dataKey)
                : call(client -> client.encrypt(dataKey, purpose(key, context)));
    }

    @Override
    public byte[] unwrap(KmsKeyReference key, EncryptionContext context, String wrapped) {
        return VaultClient.isCiphertext(wrapped)
                ? call(client -> client.decrypt(wrapped, purpose(key, context)))
                : local.unwrap(key, context, wrapped);
    }

    private static String purpose(KmsKeyReference key, EncryptionContext context) {
        return key.owner() + "/" + key.name() + " " + context.json();
    }

    /** Clients do not learn the address of the vault or its answer. */
    private <T> T call(Function<VaultClient, T> request) {
        if (vault == null) {
            throw RefusalReason.VAULT_REFUSED.failure(
                    "the key of this object is in a vault, but this gateway lacks " + VaultSettings.ADDRESS);
        }
        try {
            return request.apply(vault);
        } catch (ServiceFailure e) {
            throw e.refusal()
                    .failure(
                            "the key management service "
                                    + (e.is(RefusalReason.VAULT_AWAY)
                                            ? "is unavailable"
                                            : "refuses the use of the key"),
                            e);
        }
    }

    /** Renews the token and tries the key. Returns the pause until the next check, or zero without a vault. */
    Duration check() {
        if (vault == null) {
            return Duration.ZERO;
        }
        try {
            VaultClient.Token token = vault.renewToken();
            var _ = vault.decrypt(vault.encrypt(new byte[DataKey.BYTES], CHECK), CHECK);
            boolean expires =
                    !token.endless() && !tokenIsReplaceable && token.lifetime().compareTo(EXPIRY_WARNING) < 0;
            report(
                    expires
                            ? List.of(new Finding(
                                    Finding.Kind.VAULT,
                                    Finding.Severity.WARN,
                                    "The token for the vault will expire",
                                    "It cannot be renewed for ever. Set ANVIL_VAULT_TOKEN to a periodic token."))
                            : List.of());
            return token.lifetime().isZero()
                    ? CHECK_PAUSE
                    : Collections.min(List.of(CHECK_PAUSE, token.lifetime().dividedBy(3)));
        } catch (ServiceFailure e) {
            report(List.of(new Finding(
                    Finding.Kind.VAULT,
                    Finding.Severity.BAD,
                    "The vault cannot be used",
                    "Objects with SSE-KMS cannot be read or written, and nodes cannot start, because " + e.message()
                            + ".")));
            return CHECK_PAUSE.dividedBy(3);
        }
    }

    private void report(List<Finding> current) {
        if (!current.equals(findings)) {
            current.forEach(finding -> LOG.warn("Check of the vault: {}", finding.text()));
        }
        findings = current;
    }

    @Override
    public List<Finding> findings() {
        return findings;
    }

    @Override
    public void close() {
        if (vault != null) {
            vault.close();
        }
    }
}
