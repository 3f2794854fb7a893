package dev.anvil.cli.minio;

import com.google.gson.JsonElement;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.Json;
import dev.anvil.client.QuotaUpdate;
import dev.anvil.client.XmlResponseElement;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Creates a bucket of MinIO in Anvil, with its settings. The import marks it with a tag and changes only marked
 * buckets, because applications may use the others already.
 */
final class BucketSettingsImport {
    static final String MARK = "anvil-import";
    private static final String MARK_ELEMENT = "<Tag><Key>" + MARK + "</Key><Value>running</Value></Tag>";
    private static final List<String> COPIED = List.of("encryption", "policy", "object-lock");

    private final S3StoreClient minio;
    private final S3StoreClient anvil;
    private final String bucket;
    private final List<String> problems;

    /** @param problems receives the settings that cannot be copied */
    BucketSettingsImport(S3StoreClient minio, S3StoreClient anvil, String bucket, List<String> problems) {
        this.minio = minio;
        this.anvil = anvil;
        this.bucket = bucket;
        this.problems = problems;
    }

    /** Returns whether an import of the bucket has begun and was not finished. */
    boolean isMarked() throws IOException, InterruptedException {
        try {
            return find(anvil, "tagging").orElse("").contains("<Key>" + MARK + "</Key>");
        } catch (S3StoreRequestException e) {
            // The import could not have marked such a bucket.
            if (e.isForbidden()) {
                return false;
            }
            throw e;
        }
    }

    /** Returns whether the bucket can be imported. Otherwise applications may use it, even if it is empty now. */
    boolean prepare(boolean again) throws IOException, InterruptedException {
        if (anvil.find(S3StoreRequest.of("HEAD", bucket)).isEmpty()) {
            anvil.send(
                    S3StoreRequest.of("PUT", bucket)
                            .with(hasObjectLock() ? Map.of("x-amz-bucket-object-lock-enabled", "true") : Map.of()),
                    "<CreateBucketConfiguration><Tags>" + MARK_ELEMENT + "</Tags></CreateBucketConfiguration>");
        } else if (!again && !isMarked()) {
            return false;
        }
        String tagging = find(minio, "tagging").orElse("<Tagging><TagSet></TagSet></Tagging>");
        anvil.send(put("tagging"), tagging.replace("</TagSet>", MARK_ELEMENT + "</TagSet>"));
        if (!versioning().isEmpty()) {
            anvil.send(put("versioning"), versioning("Enabled"));
        }
        COPIED.forEach(setting -> copy(setting, ""));
        // Lifecycle rules are disabled until the end, because their deletions would look like those of applications.
        copy("lifecycle", "Disabled");
        if (find(minio, "notification").orElse("").contains("<Event>")) {
            problems.add("bucket " + bucket + ": notifications; see docs/operations/notifications.md");
        }
        return true;
    }

    boolean hasObjectLock() throws IOException, InterruptedException {
        return find(minio, "object-lock").isPresent();
    }

    private String versioning() throws IOException, InterruptedException {
        Optional<String> document = find(minio, "versioning");
        return document.isEmpty()
                ? ""
                : XmlResponseElement.parse(document.get()).text("Status");
    }

    private static String versioning(String status) {
        return "<VersioningConfiguration><Status>" + status + "</Status></VersioningConfiguration>";
    }

    private S3StoreRequest put(String setting) {
        return S3StoreRequest.of("PUT", bucket).with(setting, "");
    }

    private Optional<String> find(S3StoreClient store, String setting) throws IOException, InterruptedException {
        return store.find(S3StoreRequest.of("GET", bucket).with(setting, ""));
    }

    /** @param status replaces that of the rules, unless it is empty */
    private void copy(String setting, String status) {
        try {
            Optional<String> document = find(minio, setting);
            if (document.isPresent()) {
                anvil.send(
                        put(setting),
                        status.isEmpty()
                                ? document.get()
                                : document.get()
                                        .replace("<Status>Enabled</Status>", "<Status>" + status + "</Status>"));
            } else if (find(anvil, setting).isPresent()) {
                // It was deleted in MinIO since the last import, for example to close a public bucket.
                anvil.send(S3StoreRequest.of("DELETE", bucket).with(setting, ""));
            }
        } catch (IOException e) {
            problems.add("bucket " + bucket + ": " + setting + ": " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void copyQuota(AdminServiceClient server) throws IOException, InterruptedException {
        JsonElement bytes = Json.parseObject(
                        minio.send(new S3StoreRequest("GET", "/minio/admin/v3/get-bucket-quota").with("bucket", bucket))
                                .body())
                .get("quota");
        if (bytes != null && bytes.getAsLong() > 0) {
            var _ = server.updateBucket(bucket, new QuotaUpdate(OptionalLong.of(bytes.getAsLong()), null));
        }
    }

    /** Copies the settings that would have disturbed the import, and removes the mark. */
    void finish(AdminServiceClient server) throws IOException, InterruptedException {
        copy("lifecycle", "");
        copyQuota(server);
        if (versioning().equals("Suspended")) {
            try {
                anvil.send(put("versioning"), versioning("Suspended"));
            } catch (S3StoreRequestException e) {
                problems.add("bucket " + bucket + ": its versioning is still enabled, because objects were copied"
                        + " in the last minutes. Suspend it later: aws s3api put-bucket-versioning --bucket " + bucket
                        + " --versioning-configuration Status=Suspended");
            }
        }
        Optional<String> tagging = find(minio, "tagging");
        if (tagging.isPresent()) {
            anvil.send(put("tagging"), tagging.get());
        } else {
            anvil.send(S3StoreRequest.of("DELETE", bucket).with("tagging", ""));
        }
    }
}
