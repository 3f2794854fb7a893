package dev.anvil.gateway.s3;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.auth.Caller;
import dev.anvil.gateway.auth.CallerConditionKeys;
import dev.anvil.gateway.auth.ConnectionConditionKeys;
import dev.anvil.policy.ConditionContext;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.ReplicaHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The condition keys that describe an S3 request, for policies of buckets and identities.
 *
 * @param existingTags the tags of the object, if it was looked up
 * @param listedPrefix the prefix to use instead of the requested one, if the request is treated as a listing
 */
record RequestConditionKeys(S3RequestContext context, List<Tag> existingTags, Optional<String> listedPrefix)
        implements ConditionContext {
    private static final String EXISTING_TAG = "s3:existingobjecttag/";
    private static final String REQUEST_TAG = "s3:requestobjecttag/";
    private static final String HEADER = "s3:x-amz-";
    /** Condition keys whose names differ from those of the headers. */
    private static final Map<String, String> LOCK_HEADERS = Map.of(
            "s3:object-lock-mode", "x-amz-object-lock-mode",
            "s3:object-lock-legal-hold", "x-amz-object-lock-legal-hold",
            "s3:object-lock-retain-until-date", "x-amz-object-lock-retain-until-date");

    RequestConditionKeys {
        existingTags = List.copyOf(existingTags);
    }

    static RequestConditionKeys of(S3RequestContext context) {
        return new RequestConditionKeys(context, List.of(), Optional.empty());
    }

    RequestConditionKeys withTags(List<Tag> tags) {
        return new RequestConditionKeys(context, tags, listedPrefix);
    }

    /** Treats the request as a listing of exactly this key. */
    RequestConditionKeys asListing(String key) {
        return new RequestConditionKeys(context, existingTags, Optional.of(key));
    }

    @Override
    public List<String> of(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        if (name.startsWith(EXISTING_TAG)) {
            return valuesOf(existingTags.stream(), key.substring(EXISTING_TAG.length()));
        }
        if (name.startsWith(REQUEST_TAG)) {
            return valuesOf(requestTags(), key.substring(REQUEST_TAG.length()));
        }
        if (name.startsWith(HEADER)) {
            return header(name.substring("s3:".length()));
        }
        return switch (name) {
            case "aws:referer" -> context.headers().all("referer");
            case "aws:useragent" -> context.headers().all("user-agent");
            case "s3:prefix" -> listedPrefix.map(List::of).orElseGet(() -> parameter("prefix"));
            case "s3:delimiter" -> listedPrefix.isPresent() ? List.of() : parameter("delimiter");
            case "s3:max-keys" -> listedPrefix.isPresent() ? List.of() : parameter("max-keys");
            case "s3:versionid" -> parameter("versionId");
            case "s3:requestobjecttagkeys" -> requestTags().map(Tag::key).toList();
            case "s3:signatureversion" -> signatureVersion();
            case "s3:authtype" -> authType();
            case "s3:object-lock-mode", "s3:object-lock-legal-hold", "s3:object-lock-retain-until-date" ->
                header(LOCK_HEADERS.getOrDefault(name, name));
            default ->
                new ConnectionConditionKeys(
                                context.origin().clientAddress(),
                                context.origin().scheme(),
                                context.received())
                        .and(new CallerConditionKeys(context.caller()))
                        .of(key);
        };
    }

    /**
     * A header that the operation ignores must not satisfy a condition. Otherwise a request could name a permitted lock
     * in a header and store another from its document, or name a permitted source and upload any content.
     */
    private List<String> header(String name) {
        boolean ignored = switch (context.operation()) {
            case COPY_OBJECT -> name.equals("x-amz-tagging") && !copyReplacesTags();
            case DELETE_OBJECT_TAGGING -> name.equals("x-amz-tagging");
            case PUT_OBJECT_RETENTION, PUT_OBJECT_LEGAL_HOLD -> name.startsWith("x-amz-object-lock-");
            case PUT_OBJECT, CREATE_MULTIPART_UPLOAD ->
                name.startsWith("x-amz-copy-source") || name.equals("x-amz-metadata-directive");
            default -> false;
        };
        return ignored ? List.of() : context.headers().all(name);
    }

    private boolean copyReplacesTags() {
        return context.headers().all("x-amz-tagging-directive").contains("REPLACE") || ReplicaHeaders.areIn(context.headers());
    }

    private List<String> parameter(String name) {
        return context.parameter(name).map(List::of).orElse(List.of());
    }

    private boolean isSigned() {
        return context.caller() instanceof Caller.App;
    }

    private List<String> signatureVersion() {
        return isSigned() ? List.of(context.usesSigV2() ? "AWS" : "AWS4-HMAC-SHA256") : List.of();
    }

    private List<String> authType() {
        if (!isSigned()) {
            return List.of();
        }
        if (context.isPresigned()) {
            return List.of("REST-QUERY-STRING");
        }
        return List.of(context.headers().contains("authorization") ? "REST-HEADER" : "POST");
    }

    /** Malformed tags are ignored here and refused by the handler. */
    private Stream<Tag> requestTags() {
        return header("x-amz-tagging").stream()
                .flatMap(field -> QueryParameters.parse(field).all().stream())
                .map(pair -> new Tag(pair.name(), pair.value()));
    }

    private static List<String> valuesOf(Stream<Tag> tags, String key) {
        return tags.filter(tag -> tag.key().equals(key)).map(Tag::value).toList();
    }
}
