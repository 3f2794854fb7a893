package dev.anvil.gateway.protocol.grpc;

import dev.anvil.api.v1.CopyObjectRequest;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.policy.ConditionContext;
import java.util.List;
import java.util.Locale;

/** The condition keys of copies, so that a policy decides about them as it does in S3. */
final class CopyConditionKeys {
    private static final String REQUEST_TAG = "s3:requestobjecttag/";

    private CopyConditionKeys() {}

    static ConditionContext ofSource(CopyObjectRequest copy) {
        String source = copy.getSourceBucket() + "/" + copy.getSourceKey()
                + (copy.hasSourceVersionId() ? "?versionId=" + copy.getSourceVersionId() : "");
        return key -> key.equalsIgnoreCase("s3:x-amz-copy-source") ? List.of(source) : List.of();
    }

    /** An upload may get any content, so the tags that it takes from a source count as chosen by the caller. */
    static ConditionContext ofUpload(List<Tag> tags) {
        return key -> switch (key.toLowerCase(Locale.ROOT)) {
            case "s3:requestobjecttagkeys" -> tags.stream().map(Tag::key).toList();
            case "s3:x-amz-tagging" -> tags.isEmpty() ? List.of() : List.of(Tag.encode(tags));
            case String name
            when name.startsWith(REQUEST_TAG) -> Tag.valuesOf(tags, key.substring(REQUEST_TAG.length()));
            default -> List.of();
        };
    }
}
