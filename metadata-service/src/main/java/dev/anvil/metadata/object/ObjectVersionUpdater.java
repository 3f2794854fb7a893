package dev.anvil.metadata.object;

import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.VersionFingerprint;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.ChangedKey;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Changes the tags, the access control list and the object lock of existing versions. Each method changes the given
 * version, or the current one, and returns its id. If a content is given, the version must have it.
 */
@RegionalComponent
public final class ObjectVersionUpdater {
    private final DigestCipher digests;
    private final RegionalDatabase database;

    public ObjectVersionUpdater(RegionalDatabase database, DigestCipher digests) {
        this.digests = digests;
        this.database = database;
    }

    public VersionId putTags(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            @Nullable VersionFingerprint content,
            List<Tag> tags,
            @Nullable Author author) {
        Map<String, @Nullable Object> parameters = parameters(bucket, key, version, content, author);
        parameters.put("tags", ObjectMetadataJsonCodec.ofTags(tags));
        return update(
                bucket,
                key,
                "tag_object(:bucket, :key, :version, :tags::jsonb, :etag, :modified, :author)",
                parameters);
    }

    /** Only gateways interpret access control lists. An empty text removes the list. */
    public VersionId putAcl(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            @Nullable VersionFingerprint content,
            String acl,
            @Nullable Author author) {
        Map<String, @Nullable Object> parameters = parameters(bucket, key, version, content, author);
        parameters.put("acl", acl);
        return update(
                bucket, key, "put_object_acl(:bucket, :key, :version, :acl, :etag, :modified, :author)", parameters);
    }

    /** A retention that has not expired can be shortened or removed only if its mode allows it. */
    public VersionId putLock(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            ObjectLockChange change,
            @Nullable Author author) {
        Map<String, @Nullable Object> parameters = parameters(bucket, key, version, null, author);
        switch (change) {
            case ObjectLockChange.LegalHoldChange legal -> putLock(parameters, null, legal.on(), false);
            case ObjectLockChange.RetentionChange retention ->
                putLock(parameters, retention.retention(), null, retention.bypassGovernance());
        }
        return update(
                bucket,
                key,
                "hold_object(:bucket, :key, :version, :setsRetention, :mode::smallint, :until, :legalHold::boolean,"
                        + " :bypass, :author)",
                parameters);
    }

    /**
     * Merges the tags and the object lock of a replica into the version, which is stored already. Of each setting, the
     * latest change is valid.
     *
     * @param bypassGovernance whether the replica may shorten or remove retention in governance mode
     */
    public VersionId mergeReplica(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            @Nullable VersionFingerprint content,
            ObjectAttributes replica,
            boolean bypassGovernance,
            @Nullable Author author) {
        Map<String, @Nullable Object> parameters = parameters(bucket, key, version, content, author);
        parameters.put("tags", ObjectMetadataJsonCodec.ofTags(replica.tags()));
        parameters.put("extras", ProtectionJsonCodec.toJson(replica, null));
        parameters.put("bypass", bypassGovernance);
        return update(
                bucket,
                key,
                "merge_replica(:bucket, :key, :version, :tags::jsonb, :extras::jsonb, :bypass, :etag, :modified,"
                        + " :author)",
                parameters);
    }

    /** Adds the parameters for a change of either the retention, which null removes, or the legal hold. */
    private static void putLock(
            Map<String, @Nullable Object> parameters,
            @Nullable Retention retention,
            @Nullable Boolean legalHold,
            boolean bypass) {
        parameters.put("setsRetention", legalHold == null);
        parameters.put("mode", retention == null ? null : ProtectionJsonCodec.number(retention.mode()));
        parameters.put("until", BlobSqlParameters.timestampOrNull(retention == null ? null : retention.until()));
        parameters.put("legalHold", legalHold);
        parameters.put("bypass", bypass);
    }

    private Map<String, @Nullable Object> parameters(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            @Nullable VersionFingerprint content,
            @Nullable Author author) {
        Map<String, @Nullable Object> parameters = new HashMap<>();
        parameters.put("bucket", bucket.value());
        parameters.put("key", key.value());
        parameters.put("version", version == null ? null : VersionUuidConverter.toUuid(version));
        parameters.put(
                "etag",
                content == null ? null : digests.encryptTag(content.etag().value()));
        parameters.put("modified", content == null ? null : content.modified().atOffset(ZoneOffset.UTC));
        parameters.put("author", Author.idOf(author));
        return parameters;
    }

    private VersionId update(
            BucketId bucket, ObjectKey key, String function, Map<String, @Nullable Object> parameters) {
        return database.changeKey(
                new ChangedKey(bucket, key),
                () -> database.statement(jdbc -> jdbc.sql("select * from " + function)
                        .params(parameters)
                        .query((row, _) -> {
                            RefusalReason.throwUnlessOk(row.getString("outcome"));
                            return VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class));
                        })
                        .single()));
    }
}
