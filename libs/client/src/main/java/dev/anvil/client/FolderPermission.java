package dev.anvil.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.anvil.model.BucketName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A permission as people say it: "may write team-files/carla/". Only its {@link #document} is stored.
 *
 * @param bucket a name, or an asterisk for all buckets
 * @param prefix empty for the whole bucket; otherwise it ends with a slash
 */
public record FolderPermission(Level level, String bucket, String prefix) {
    private static final String ALL_BUCKETS = "*";
    private static final int MAX_PREFIX = 500;
    private static final List<String> READ =
            List.of("s3:GetObject", "s3:GetObjectVersion", "s3:GetObjectTagging", "s3:GetObjectVersionTagging");
    private static final List<String> UPLOAD =
            List.of("s3:PutObject", "s3:AbortMultipartUpload", "s3:ListMultipartUploadParts");

    public enum Level {
        READ("read"),
        WRITE("read and write"),
        UPLOAD("upload to"),
        MANAGE("manage");

        private final String verb;

        Level(String verb) {
            this.verb = verb;
        }
    }

    /** Reads {@code BUCKET} or {@code BUCKET/FOLDER}, which may begin with {@code s3://}. */
    public static FolderPermission parse(Level level, String location) {
        String[] parts = location.replaceFirst("^s3://", "").split("/", 2);
        return of(level, parts[0], parts.length > 1 ? parts[1] : "");
    }

    /** @throws IllegalArgumentException with a message for people, if the bucket or the folder is not valid */
    public static FolderPermission of(Level level, String bucket, String folder) {
        String name = bucket.strip();
        String path = folder.strip().replaceAll("^/+", "");
        if (!name.equals(ALL_BUCKETS) && !BucketName.isValid(name)) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not the name of a bucket. Write a name, or * for all buckets.");
        }
        if (path.length() > MAX_PREFIX || path.contains("*") || path.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "'" + path + "' is not the name of a folder. Write it without an asterisk, such as reports/2026/.");
        }
        if (name.equals(ALL_BUCKETS) && !path.isEmpty()) {
            // The asterisk would also match folders, so the permission would apply at any depth.
            throw new IllegalArgumentException(
                    "A folder needs a bucket. Choose one bucket, or leave the folder empty.");
        }
        return new FolderPermission(level, name, path.isEmpty() || path.endsWith("/") ? path : path + "/");
    }

    /** Returns the permission whose document has exactly this content. */
    public static Optional<FolderPermission> recognise(String document) {
        JsonObject policy = Json.parseObject(document);
        if (!(policy.get("Statement") instanceof JsonArray statements
                && !statements.isEmpty()
                && statements.get(0) instanceof JsonObject first
                && first.get("Resource") instanceof JsonPrimitive arn)) {
            return Optional.empty();
        }
        String resource = arn.getAsString();
        int slash = resource.indexOf('/');
        if (!resource.startsWith(AllowPolicyBuilder.ARN) || slash < 0 || !resource.endsWith("*")) {
            return Optional.empty();
        }
        String bucket = resource.substring(AllowPolicyBuilder.ARN.length(), slash);
        String prefix = resource.substring(slash + 1, resource.length() - 1).replaceAll("\\$\\{([$?])}", "$1");
        return Arrays.stream(Level.values())
                .map(level -> new FolderPermission(level, bucket, prefix))
                .filter(permission -> Json.parseObject(permission.document()).equals(policy))
                .findFirst();
    }

    public String name() {
        return AllowPolicyBuilder.name(level.name().toLowerCase(Locale.ROOT) + " " + bucket + "/" + prefix);
    }

    /** Returns the words after "may". */
    public String text() {
        return level.verb + " " + (bucket.equals(ALL_BUCKETS) ? "all buckets" : bucket)
                + (prefix.isEmpty() ? "" : "/" + prefix);
    }

    public String document() {
        String arn = AllowPolicyBuilder.ARN + bucket;
        AllowPolicyBuilder policy =
                new AllowPolicyBuilder().allow(objectActions(), arn + "/" + AllowPolicyBuilder.startingWith(prefix));
        if (level == Level.MANAGE && prefix.isEmpty()) {
            return policy.allow(List.of("s3:*"), arn).document();
        }
        if (level != Level.UPLOAD) {
            policy.allow(
                    level == Level.READ
                            ? List.of("s3:ListBucket", "s3:ListBucketVersions")
                            : List.of("s3:ListBucket", "s3:ListBucketVersions", "s3:ListBucketMultipartUploads"),
                    arn);
            if (!prefix.isEmpty()) {
                policy.ifPrefix("StringLike", AllowPolicyBuilder.startingWith(prefix));
            }
        }
        // Clients ask for these before they do anything else.
        List<String> actions = new ArrayList<>(List.of("s3:GetBucketLocation", "s3:GetBucketVersioning"));
        if (bucket.equals(ALL_BUCKETS)) {
            actions.add("s3:ListAllMyBuckets");
        }
        return policy.allow(actions, arn).document();
    }

    private List<String> objectActions() {
        return switch (level) {
            case READ -> READ;
            case UPLOAD -> UPLOAD;
            case MANAGE -> List.of("s3:*");
            case WRITE -> {
                List<String> actions = new ArrayList<>(READ);
                actions.addAll(UPLOAD);
                actions.addAll(List.of(
                        "s3:PutObjectTagging", "s3:DeleteObject", "s3:GetObjectHistory", "s3:RestoreFromHistory"));
                yield actions;
            }
        };
    }
}
