package dev.anvil.gateway.protocol.s3;

import static dev.anvil.gateway.protocol.s3.S3Operation.COMPLETE_MULTIPART_UPLOAD;
import static dev.anvil.gateway.protocol.s3.S3Operation.COPY_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.CREATE_BUCKET;
import static dev.anvil.gateway.protocol.s3.S3Operation.CREATE_MULTIPART_UPLOAD;
import static dev.anvil.gateway.protocol.s3.S3Operation.GET_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.GET_OBJECT_ATTRIBUTES;
import static dev.anvil.gateway.protocol.s3.S3Operation.HEAD_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.PUT_BUCKET_ACL;
import static dev.anvil.gateway.protocol.s3.S3Operation.PUT_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.PUT_OBJECT_ACL;
import static dev.anvil.gateway.protocol.s3.S3Operation.PUT_OBJECT_TAGGING;
import static dev.anvil.gateway.protocol.s3.S3Operation.SELECT_OBJECT_CONTENT;
import static dev.anvil.gateway.protocol.s3.S3Operation.UPLOAD_PART;
import static dev.anvil.gateway.protocol.s3.S3Operation.UPLOAD_PART_COPY;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.operation.body.FormUploadBody;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.CallerConditionKeys;
import dev.anvil.gateway.security.auth.ConnectionConditionKeys;
import dev.anvil.policy.ConditionContext;
import dev.anvil.s3.http.HttpDates;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.Rfc2047HeaderCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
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
    /** The later steps of a multipart upload are included: they need the same permission, and change no property. */
    private static final Set<S3Operation> UPLOADS = EnumSet.of(
            PUT_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD, UPLOAD_PART, UPLOAD_PART_COPY, COMPLETE_MULTIPART_UPLOAD);

    private static final Set<S3Operation> OTHERS_WITH_ACL = EnumSet.of(CREATE_BUCKET, PUT_BUCKET_ACL, PUT_OBJECT_ACL);
    private static final Set<S3Operation> READS_OF_CONTENT =
            EnumSet.of(GET_OBJECT, HEAD_OBJECT, GET_OBJECT_ATTRIBUTES, SELECT_OBJECT_CONTENT);

    /** The prefixes of the headers that only describe a new object. */
    private static final List<String> OF_NEW_OBJECTS = List.of(
            "x-amz-server-side-encryption", "x-amz-storage-class", "x-amz-website-redirect-location", "x-amz-meta-");

    /** The prefixes of the headers that are decoded before they are stored. Policies must see the stored values. */
    private static final List<String> STORED =
            List.of("x-amz-tagging", "x-amz-storage-class", "x-amz-website-redirect-location", "x-amz-meta-");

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
            case "s3:object-lock-mode" -> header("x-amz-object-lock-mode");
            case "s3:object-lock-legal-hold" -> header("x-amz-object-lock-legal-hold");
            case "s3:object-lock-retain-until-date" ->
                retainUntil().map(Instant::toString).toList();
            case "s3:object-lock-remaining-retention-days" ->
                retainUntil().map(this::daysUntil).toList();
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
     * A header that the operation ignores must not satisfy a condition. Otherwise a permission for uploads with a
     * certain access control list would allow any request that has this header, and a permission for copies any upload
     * that names a source.
     */
    private List<String> header(String name) {
        if (!isApplied(name)) {
            return List.of();
        }
        boolean isStored = STORED.stream().anyMatch(name::startsWith);
        return (isStored ? Rfc2047HeaderCodec.decode(context.headers()) : context.headers()).all(name);
    }

    /** A malformed date is ignored here and refused by the handler. */
    private Stream<Instant> retainUntil() {
        return header("x-amz-object-lock-retain-until-date").stream()
                .flatMap(text -> HttpDates.parseIso(text.strip()).stream());
    }

    /** A day that has begun counts, so that no retention exceeds a maximum. */
    private String daysUntil(Instant end) {
        return Long.toString(Math.ceilDiv(
                Duration.between(context.received(), end).toSeconds(),
                Duration.ofDays(1).toSeconds()));
    }

    private boolean isApplied(String header) {
        S3Operation operation = context.operation();
        boolean upload = UPLOADS.contains(operation);
        if (header.equals("x-amz-acl") || header.startsWith("x-amz-grant-")) {
            return upload || OTHERS_WITH_ACL.contains(operation);
        }
        if (header.startsWith("x-amz-server-side-encryption-customer-")) {
            return upload || READS_OF_CONTENT.contains(operation);
        }
        if (header.startsWith("x-amz-meta-") && operation == COPY_OBJECT) {
            return copyReplaces("x-amz-metadata-directive");
        }
        if (header.startsWith("x-amz-object-lock-")) {
            // The handlers of these two replace the headers by the values of their documents.
            return upload
                    || operation == S3Operation.PUT_OBJECT_RETENTION
                    || operation == S3Operation.PUT_OBJECT_LEGAL_HOLD;
        }
        if (OF_NEW_OBJECTS.stream().anyMatch(header::startsWith)) {
            return upload;
        }
        if (header.startsWith("x-amz-copy-source")) {
            return operation == COPY_OBJECT || operation == UPLOAD_PART_COPY;
        }
        return switch (header) {
            // The handler of PutObjectTagging replaces the header by the tags of its document.
            case "x-amz-tagging" ->
                operation == COPY_OBJECT
                        ? copyReplaces("x-amz-tagging-directive")
                        : upload || operation == PUT_OBJECT_TAGGING;
            case "x-amz-metadata-directive", "x-amz-tagging-directive" -> operation == COPY_OBJECT;
            case "x-amz-object-ownership" -> operation == CREATE_BUCKET;
            case "x-amz-content-sha256" -> !(context.body() instanceof FormUploadBody);
            default -> true;
        };
    }

    private boolean copyReplaces(String directive) {
        return context.headers().all(directive).contains("REPLACE") || ReplicaHeaders.areIn(context.headers());
    }

    private List<String> parameter(String name) {
        return context.parameter(name).map(List::of).orElse(List.of());
    }

    private boolean isSigned() {
        return context.caller() instanceof Caller.User;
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
