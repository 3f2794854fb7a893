package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.admin.v1.Key;
import dev.anvil.admin.v1.ListEncryptionKeysRequest;
import dev.anvil.admin.v1.ListEncryptionKeysResponse;
import dev.anvil.admin.v1.ReencryptSecretsRequest;
import dev.anvil.admin.v1.ReencryptSecretsResponse;
import dev.anvil.metadata.admin.GatewaySettingStore;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.identity.AccessKeyStore;
import dev.anvil.metadata.secret.DigestKey;
import dev.anvil.metadata.secret.EncryptionKeyCheck;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.metadata.v1.KeyRingGrpc.KeyRingImplBase;
import io.grpc.stub.StreamObserver;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class KeyRingService extends KeyRingImplBase {
    private final SecretEncryptor encryptor;
    private final AccessKeyStore keys;
    private final GatewaySettingStore settings;
    private final EncryptionKeyCheck check;
    private final Optional<DigestKey> digestKey;
    private final AuditLog audit;

    KeyRingService(
            SecretEncryptor encryptor,
            AccessKeyStore keys,
            GatewaySettingStore settings,
            EncryptionKeyCheck check,
            Optional<DigestKey> digestKey,
            AuditLog audit) {
        this.encryptor = encryptor;
        this.keys = keys;
        this.settings = settings;
        this.check = check;
        this.digestKey = digestKey;
        this.audit = audit;
    }

    @Override
    public void listEncryptionKeys(
            ListEncryptionKeysRequest request, StreamObserver<ListEncryptionKeysResponse> observer) {
        respond(observer, () -> {
            Map<String, Long> counts = new TreeMap<>(keys.countByKey());
            settings.countByKey().forEach((key, count) -> counts.merge(key, count, Long::sum));
            Set<String> ids = new LinkedHashSet<>(encryptor.keyIds());
            ids.addAll(counts.keySet());
            ListEncryptionKeysResponse.Builder response = ListEncryptionKeysResponse.newBuilder();
            ids.forEach(id -> response.addKeys(Key.newBuilder()
                    .setKeyId(id)
                    .setFirst(id.equals(encryptor.keyId()))
                    .setHeld(encryptor.keyIds().contains(id))
                    .setSecrets(counts.getOrDefault(id, 0L))));
            return response.build();
        });
    }

    /** Runs in many small transactions to avoid long locks, and is recorded in the audit log at the end. */
    @Override
    public void reencryptSecrets(ReencryptSecretsRequest request, StreamObserver<ReencryptSecretsResponse> observer) {
        respond(observer, () -> {
            long changed = keys.reencrypt() + settings.reencrypt();
            digestKey.ifPresent(DigestKey::reencrypt);
            check.reencrypt(encryptor);
            audit.addEntry("keys.rotate", encryptor.keyId(), changed + " secrets re-encrypted");
            return ReencryptSecretsResponse.newBuilder()
                    .setKeyId(encryptor.keyId())
                    .setChanged(changed)
                    .build();
        });
    }
}
