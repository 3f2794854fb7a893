package dev.anvil.standalone.peer;

import dev.anvil.admin.v1.ListEncryptionKeysRequest;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.ReencryptSecretsRequest;
import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.KeyRingGrpc;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.model.CommandFailure;
import io.grpc.Channel;
import java.time.Duration;

/** What a rotation needs from the metadata service. */
public record RotationCatalogue(Channel metadata) {
    private static final Duration REENCRYPTION_DEADLINE = Duration.ofMinutes(30);
    private static final int MAX_ATTEMPTS = 10;

    public int regions() {
        return RegionCatalogueGrpc.newBlockingStub(metadata)
                .listRegions(ListRegionsRequest.getDefaultInstance())
                .getRegionsCount();
    }

    /** Returns the number of secrets that were encrypted again. An attempt leaves out those that are being changed. */
    public long reencryptSecrets() {
        var keys = KeyRingGrpc.newBlockingStub(metadata).withDeadlineAfter(REENCRYPTION_DEADLINE);
        long changed = 0;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            changed += keys.reencryptSecrets(ReencryptSecretsRequest.getDefaultInstance())
                    .getChanged();
            if (keys.listEncryptionKeys(ListEncryptionKeysRequest.getDefaultInstance()).getKeysList().stream()
                    .allMatch(key -> key.getFirst() || key.getSecrets() == 0)) {
                return changed;
            }
        }
        throw new CommandFailure("some secrets in the catalogue still have a former key: repeat the command");
    }

    public void noteRotation(String secret) {
        var _ = AuditLogGrpc.newBlockingStub(metadata)
                .noteChange(NoteChangeRequest.newBuilder()
                        .setAction("secret.rotate")
                        .setSubject(secret)
                        .build());
    }
}
