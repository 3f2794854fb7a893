package dev.anvil.gateway.operation.encryption;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.model.crypto.Hashes;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates data keys, wraps them with the installation's key or a named key, and unwraps them. The wrapping key is
 * derived from the installation's key for this purpose, because that one also protects the secrets of users.
 */
public final class DataKeyFactory {
    private static final int SALT_BYTES = 16;
    private static final byte[] NO_DATA = {};

    private final SecureRandom random = new SecureRandom();
    private final InstallationKeys installationKeys;
    private final KeyProvider keyProvider;
    private final Optional<String> defaultKeyName;

    /** @param defaultKeyName the key for SSE-KMS requests that name none; if empty, such requests are refused */
    DataKeyFactory(InstallationKeys installationKeys, KeyProvider keyProvider, Optional<String> defaultKeyName) {
        this.installationKeys = installationKeys;
        this.keyProvider = keyProvider;
        this.defaultKeyName = defaultKeyName;
    }

    /** Wraps with the first key and unwraps with all of them. Any name is permitted. */
    public static DataKeyFactory of(byte[]... installationKeys) {
        InstallationKeys keys = new InstallationKeys(List.of(installationKeys));
        return new DataKeyFactory(
                keys, new LocalKeyProvider(keys, Set.of()), Optional.of(EncryptionSettings.DEFAULT_KEY_NAME));
    }

    /** Creates a data key for SSE-S3. */
    public NewDataKey create() {
        DataKey key = new DataKey(random(DataKey.BYTES));
        return new NewDataKey(key, wrap(key));
    }

    private Encryption.ServiceKey wrap(DataKey key) {
        Map.Entry<String, byte[]> current = installationKeys.current();
        return new Encryption.ServiceKey(
                current.getKey(), KeyWrap.wrap(wrappingKey(current.getValue()), key.bytes(), NO_DATA, random));
    }

    /** Returns the ids by which wrapped keys name the former keys of the installation. */
    public List<String> formerKeyIds() {
        return installationKeys.formerIds();
    }

    /** Returns the same data key, wrapped with the current key. */
    public Encryption rewrap(Encryption encryption) {
        return switch (encryption) {
            case Encryption.ServiceKey stored -> wrap(unwrap(stored));
            case Encryption.NamedKey stored ->
                new Encryption.NamedKey(
                        stored.key(),
                        stored.context(),
                        stored.bucketKey(),
                        keyProvider.wrap(
                                stored.key(), stored.context(), unwrap(stored).bytes()));
            case Encryption.CustomerKeyCheck _ -> encryption;
        };
    }

    /** Unwraps the data key of SSE-S3. */
    public DataKey unwrap(Encryption.ServiceKey encryption) {
        return new DataKey(KeyWrap.unwrap(
                wrappingKey(installationKeys.withId(encryption.keyId())), encryption.wrappedKey(), NO_DATA));
    }

    public boolean has(KmsKeyReference key) {
        return keyProvider.has(key);
    }

    public Optional<String> defaultKeyName() {
        return defaultKeyName;
    }

    /** Creates a data key for SSE-KMS. */
    public NewDataKey create(KmsKeyReference keyRef, EncryptionContext context, boolean bucketKey) {
        DataKey key = new DataKey(random(DataKey.BYTES));
        String wrapped = keyProvider.wrap(keyRef, context, key.bytes());
        return new NewDataKey(key, new Encryption.NamedKey(keyRef, context, bucketKey, wrapped));
    }

    public DataKey unwrap(Encryption.NamedKey encryption) {
        return new DataKey(keyProvider.unwrap(encryption.key(), encryption.context(), encryption.wrappedKey()));
    }

    /** Returns the data key of a version, or null if it is not encrypted or only the client has the key. */
    public @Nullable DataKey keyOf(@Nullable Encryption encryption) {
        return switch (encryption) {
            case null -> null;
            case Encryption.ServiceKey serviceKey -> unwrap(serviceKey);
            case Encryption.NamedKey namedKey -> unwrap(namedKey);
            case Encryption.CustomerKeyCheck _ -> null;
        };
    }

    /** Returns the data key for further content of a stored upload or version. Not for SSE-C. */
    public @Nullable NewDataKey reuse(@Nullable Encryption stored) {
        return stored == null ? null : new NewDataKey(Objects.requireNonNull(keyOf(stored)), stored);
    }

    /** Uses the key that the client provides. */
    public NewDataKey create(byte[] customerKey) {
        byte[] salt = random(SALT_BYTES);
        return new NewDataKey(
                new DataKey(customerKey),
                new Encryption.CustomerKeyCheck(
                        base64(salt), base64(Hashes.hmacSha256(customerKey, "anvil key check", salt))));
    }

    public boolean matches(Encryption.CustomerKeyCheck encryption, byte[] customerKey) {
        byte[] check = Hashes.hmacSha256(
                customerKey, "anvil key check", Base64.getDecoder().decode(encryption.salt()));
        return MessageDigest.isEqual(check, Base64.getDecoder().decode(encryption.check()));
    }

    public DataKey fromCustomerKey(byte[] customerKey) {
        return new DataKey(customerKey);
    }

    private static byte[] wrappingKey(byte[] installationKey) {
        return Hashes.hmacSha256(installationKey, "anvil object keys", NO_DATA);
    }

    private byte[] random(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
