package dev.anvil.policy;

import dev.anvil.model.BucketName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes a bucket public or private by its policy. The statements are those of {@code mc anonymous set download}, so
 * MinIO's client shows and removes them, like every other client of S3.
 */
public final class PublicReadPolicyEditor {
    private static final JsonMapper JSON = new JsonMapper();

    private PublicReadPolicyEditor() {}

    /**
     * Returns the bucket policy with the change, or null if it has no statement any more.
     *
     * @param document the present policy; null if there is none
     * @param isPublic true to allow all users to list the bucket and read its objects, false to remove every statement
     * that allows anything to all users
     */
    public static @Nullable String change(@Nullable String document, BucketName bucket, boolean isPublic) {
        return change(document, bucket, isPublic, true);
    }

    /** @param withListing false if the users of a public bucket can read only the objects whose keys they know */
    public static @Nullable String change(
            @Nullable String document, BucketName bucket, boolean isPublic, boolean withListing) {
        ObjectNode policy = document == null
                ? JSON.createObjectNode().put("Version", "2012-10-17")
                : (ObjectNode) JSON.readTree(document);
        List<JsonNode> statements = new ArrayList<>();
        for (JsonNode statement : statementsOf(policy)) {
            if (!isPublic(policy, statement, bucket)) {
                statements.add(statement);
            }
        }
        if (isPublic) {
            String listing = withListing ? ",\"s3:ListBucket\"" : "";
            JSON.readTree("""
                    [{"Effect":"Allow","Principal":{"AWS":["*"]},"Action":["s3:GetBucketLocation"%2$s],\
                    "Resource":["arn:aws:s3:::%1$s"]},\
                    {"Effect":"Allow","Principal":{"AWS":["*"]},"Action":["s3:GetObject"],\
                    "Resource":["arn:aws:s3:::%1$s/*"]}]""".formatted(bucket, listing)).forEach(statements::add);
        }
        policy.set("Statement", JSON.createArrayNode().addAll(statements));
        return statements.isEmpty() ? null : policy.toString();
    }

    private static Iterable<JsonNode> statementsOf(ObjectNode policy) {
        JsonNode statements = policy.path("Statement");
        return statements instanceof ObjectNode single ? List.of(single) : statements;
    }

    private static boolean isPublic(ObjectNode policy, JsonNode statement, BucketName bucket) {
        ArrayNode alone = JSON.createArrayNode().add(statement);
        return isPublic(policy.deepCopy().set("Statement", alone).toString(), bucket);
    }

    /** Returns whether a valid policy of the bucket allows anything to all users. */
    public static boolean isPublic(String document, BucketName bucket) {
        try {
            return Policy.ofBucket(document, bucket.value()).isPublic();
        } catch (MalformedPolicyException e) {
            throw new IllegalStateException("invalid policy of bucket '" + bucket + "' in the catalogue", e);
        }
    }
}
