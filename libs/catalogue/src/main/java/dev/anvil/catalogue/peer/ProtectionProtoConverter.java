package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.metadata.v1.UpdateObjectRequest;
import dev.anvil.model.TenantId;

/** Converts the object lock and the encryption of versions. */
public final class ProtectionProtoConverter {
    private ProtectionProtoConverter() {}

    static dev.anvil.metadata.v1.VersionProtection message(Protection protection) {
        var message = dev.anvil.metadata.v1.VersionProtection.newBuilder();
        AttributeProtoConverter.ifPresent(
                protection.retention(), retention -> message.setRetention(message(retention)));
        AttributeProtoConverter.ifPresent(protection.legalHold(), message::setLegalHold);
        AttributeProtoConverter.ifPresent(
                protection.encryption(), encryption -> message.setEncryption(message(encryption)));
        return message.build();
    }

    static Protection protection(dev.anvil.metadata.v1.VersionProtection message) {
        return new Protection(
                message.hasRetention() ? retention(message.getRetention()) : null,
                message.hasLegalHold() ? message.getLegalHold() : null,
                message.hasEncryption() ? encryption(message.getEncryption()) : null);
    }

    static void put(UpdateObjectRequest.Builder message, ObjectLockChange change) {
        switch (change) {
            case ObjectLockChange.LegalHoldChange legal -> message.setLegalHold(legal.on());
            case ObjectLockChange.RetentionChange retentionChange -> {
                Retention retention = retentionChange.retention();
                message.setBypassGovernance(retentionChange.bypassGovernance())
                        .setRetention(
                                retention == null
                                        ? dev.anvil.metadata.v1.Retention.getDefaultInstance()
                                        : message(retention));
            }
        }
    }

    /** The message contains a retention or a legal hold. A retention without a mode removes the current one. */
    public static ObjectLockChange objectLockChange(UpdateObjectRequest message) {
        if (message.hasLegalHold()) {
            return new ObjectLockChange.LegalHoldChange(message.getLegalHold());
        }
        var retention = message.getRetention();
        return new ObjectLockChange.RetentionChange(
                retention.getMode() == dev.anvil.metadata.v1.RetentionMode.RETENTION_MODE_UNSPECIFIED
                        ? null
                        : retention(retention),
                message.getBypassGovernance());
    }

    private static dev.anvil.metadata.v1.Retention message(Retention retention) {
        return dev.anvil.metadata.v1.Retention.newBuilder()
                .setMode(
                        switch (retention.mode()) {
                            case GOVERNANCE -> dev.anvil.metadata.v1.RetentionMode.RETENTION_MODE_GOVERNANCE;
                            case COMPLIANCE -> dev.anvil.metadata.v1.RetentionMode.RETENTION_MODE_COMPLIANCE;
                        })
                .setUntilMillis(retention.until().toEpochMilli())
                .build();
    }

    private static Retention retention(dev.anvil.metadata.v1.Retention message) {
        RetentionMode mode = switch (message.getMode()) {
            case RETENTION_MODE_GOVERNANCE -> RetentionMode.GOVERNANCE;
            case RETENTION_MODE_COMPLIANCE -> RetentionMode.COMPLIANCE;
            case RETENTION_MODE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException("retention requires a mode: governance or compliance");
        };
        return new Retention(mode, PostgresTimestampValidator.instant(message.getUntilMillis()));
    }

    private static dev.anvil.metadata.v1.Encryption message(Encryption encryption) {
        var message = dev.anvil.metadata.v1.Encryption.newBuilder();
        return switch (encryption) {
            case Encryption.ServiceKey service ->
                message.setService(dev.anvil.metadata.v1.Encryption.ServiceKey.newBuilder()
                                .setKeyId(service.keyId())
                                .setWrappedKey(service.wrappedKey()))
                        .build();
            case Encryption.NamedKey named ->
                message.setNamedKey(dev.anvil.metadata.v1.Encryption.NamedKey.newBuilder()
                                .setTenantId(named.key().owner().toString())
                                .setName(named.key().name())
                                .setContext(named.context().json())
                                .setBucketKey(named.bucketKey())
                                .setWrappedKey(named.wrappedKey()))
                        .build();
            case Encryption.CustomerKeyCheck customer ->
                message.setCustomer(dev.anvil.metadata.v1.Encryption.CustomerKey.newBuilder()
                                .setSalt(customer.salt())
                                .setCheck(customer.check()))
                        .build();
        };
    }

    private static Encryption encryption(dev.anvil.metadata.v1.Encryption message) {
        return switch (message.getByCase()) {
            case SERVICE ->
                new Encryption.ServiceKey(
                        text(message.getService().getKeyId()),
                        text(message.getService().getWrappedKey()));
            case NAMED_KEY -> {
                var named = message.getNamedKey();
                yield new Encryption.NamedKey(
                        new KmsKeyReference(TenantId.parse(named.getTenantId()), named.getName()),
                        new EncryptionContext(text(named.getContext())),
                        named.getBucketKey(),
                        text(named.getWrappedKey()));
            }
            case CUSTOMER ->
                new Encryption.CustomerKeyCheck(
                        text(message.getCustomer().getSalt()),
                        text(message.getCustomer().getCheck()));
            // Treating an unknown type of encryption as none would return encrypted data to clients.
            case BY_NOT_SET ->
                throw new IllegalArgumentException("a type of encryption that this version of Anvil does not support");
        };
    }

    private static String text(String text) {
        return PostgresTextValidator.of("the encryption", text);
    }
}
