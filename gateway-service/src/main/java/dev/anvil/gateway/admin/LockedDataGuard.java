package dev.anvil.gateway.admin;

import dev.anvil.metadata.v1.FindLocksRequest;
import dev.anvil.model.crypto.LossConfirmation;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Locks must hold against a stolen key of an administrator, so giving up locked data also needs the cluster secret. */
@Component
final class LockedDataGuard {
    private final AdminBackendClients backends;
    private final LossConfirmation confirmations;
    private final InstantSource clock;

    LockedDataGuard(AdminBackendClients backends, ClusterSecret secret, InstantSource clock) {
        this.backends = backends;
        this.confirmations = new LossConfirmation(secret::sign);
        this.clock = clock;
    }

    /** Returns whether the confirmation was made with the cluster secret. */
    boolean accepts(String confirmation, String subject) {
        return confirmations.accepts(confirmation, subject, clock.instant());
    }

    /**
     * Returns the reason for a refusal if there is locked data, and the caller has not proven the cluster secret.
     */
    Optional<String> obstacle(String confirmation, String subject, String command) {
        if (accepts(confirmation, subject)
                || !backends.blobs()
                        .findLocks(FindLocksRequest.getDefaultInstance())
                        .getFound()) {
            return Optional.empty();
        }
        return Optional.of("There are locked snapshots or buckets with object lock, so an access key is not sufficient:"
                + " run `" + command + "` on a node with --data DIR, or with ANVIL_CLUSTER_SECRET in the environment."
                + (confirmation.isEmpty() ? "" : " The secret was wrong, or the clocks differ."));
    }

    /** @param command the command that sends the confirmation */
    void requireConfirmation(String confirmation, String subject, String command) {
        obstacle(confirmation, subject, command).ifPresent(obstacle -> {
            throw new ServiceFailure(ServiceFailure.Kind.PRECONDITION, "LOSS_NOT_CONFIRMED", obstacle);
        });
    }
}
