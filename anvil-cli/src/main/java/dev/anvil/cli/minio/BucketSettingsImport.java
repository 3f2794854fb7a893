package dev.anvil.cli.minio;

import com.google.gson.JsonElement;
import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.cli.minio.S3Store.RefusedException;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Json;
import dev.anvil.model.CommandFailure;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Creates a bucket of MinIO in Anvil, with its settings. The import marks it with a tag and changes only marked
 * buckets, because applications may use the others already.
 */
final class BucketSettingsImport {
    static final String MARK = "anvil-import";
    private static final String MARK_ELEMENT = "<Tag><Key>" + MARK + "</Key><Value>running</Value></Tag>";
    private static final List<String> COPIED = List.of("encryption", "policy", "object-lock");

    private final S3Store minio;
    private final S3Store anvil;
    private final String bucket;
    private final List<String> problems;

    /** @param problems receives the settings that cannot be copied */
    BucketSettingsImport(S3Store minio, S3Store anvil, String bucket, List<String> problems) {
        this.minio = minio;
        this.anvil = anvil;
        this.bucket = bucket;
        this.problems = problems;
    }

    /** Returns whether an import of the bucket has begun and was not finished. */
    boolean isMarked() {
        try {
            return anvil.setting(bucket, "tagging").orElse("").contains("<Key>" + MARK + "</Key>");
        } catch (RefusedException e) {
            // The import could not have marked such a bucket.
            if (e.status() == HttpStatusCode.FORBIDDEN) {
                return false;
            }
            throw e;
        }
    }

    /** Returns whether the bucket can be imported. Otherwise applications may use it, even if it is empty now. */
    boolean prepare(boolean again) {
        if (S3Store.find(() -> anvil.client().headBucket(head -> head.bucket(bucket)))
                .isEmpty()) {
            Tag mark = Tag.builder().key(MARK).value("running").build();
            anvil.client()
                    .createBucket(create -> create.bucket(bucket)
                            .objectLockEnabledForBucket(hasObjectLock())
                            .createBucketConfiguration(configuration -> configuration.tags(mark)));
        } else if (!again && !isMarked()) {
            return false;
        }
        String tagging = minio.setting(bucket, "tagging").orElse("<Tagging><TagSet></TagSet></Tagging>");
        anvil.putSetting(bucket, "tagging", tagging.replace("</TagSet>", MARK_ELEMENT + "</TagSet>"));
        if (!versioning().isEmpty()) {
            setVersioning("Enabled");
        }
        COPIED.forEach(setting -> copy(setting, ""));
        // Lifecycle rules are disabled until the end, because their deletions would look like those of applications.
        copy("lifecycle", "Disabled");
        if (minio.setting(bucket, "notification").orElse("").contains("<Event>")) {
            problems.add("bucket " + bucket + ": notifications; see docs/operations/notifications.md");
        }
        return true;
    }

    boolean hasObjectLock() {
        return minio.setting(bucket, "object-lock").isPresent();
    }

    private String versioning() {
        return Objects.toString(
                minio.client().getBucketVersioning(get -> get.bucket(bucket)).statusAsString(), "");
    }

    private void setVersioning(String status) {
        anvil.client().putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(to -> to.status(status)));
    }

    /** @param status replaces that of the rules, unless it is empty */
    private void copy(String setting, String status) {
        try {
            Optional<String> document = minio.setting(bucket, setting);
            if (document.isPresent()) {
                anvil.putSetting(
                        bucket,
                        setting,
                        status.isEmpty()
                                ? document.get()
                                : document.get()
                                        .replace("<Status>Enabled</Status>", "<Status>" + status + "</Status>"));
            } else if (anvil.setting(bucket, setting).isPresent()) {
                // It was deleted in MinIO since the last import, for example to close a public bucket.
                anvil.deleteSetting(bucket, setting);
            }
        } catch (CommandFailure e) {
            problems.add("bucket " + bucket + ": " + setting + ": " + e.getMessage());
        }
    }

    private void copyQuota(AdminClient server) {
        JsonElement bytes = Json.parseObject(minio.admin("get-bucket-quota", Map.of("bucket", bucket))
                        .asUtf8String())
                .get("quota");
        if (bytes != null && bytes.getAsLong() > 0) {
            var _ = server.buckets()
                    .updateBucket(UpdateBucketRequest.newBuilder()
                            .setName(bucket)
                            .setQuota(QuotaChange.newBuilder()
                                    .setBytes(bytes.getAsLong())
                                    .build())
                            .build());
        }
    }

    /** Copies the settings that would have disturbed the import, and removes the mark. */
    void finish(AdminClient server) {
        copy("lifecycle", "");
        copyQuota(server);
        if (versioning().equals("Suspended")) {
            try {
                setVersioning("Suspended");
            } catch (RefusedException e) {
                problems.add("bucket " + bucket + ": its versioning is still enabled, because objects were copied"
                        + " in the last minutes. Suspend it later: aws s3api put-bucket-versioning --bucket " + bucket
                        + " --versioning-configuration Status=Suspended");
            }
        }
        Optional<String> tagging = minio.setting(bucket, "tagging");
        if (tagging.isPresent()) {
            anvil.putSetting(bucket, "tagging", tagging.get());
        } else {
            anvil.deleteSetting(bucket, "tagging");
        }
    }
}
