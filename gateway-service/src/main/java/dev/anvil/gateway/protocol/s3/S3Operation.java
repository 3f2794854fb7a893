package dev.anvil.gateway.protocol.s3;

import static dev.anvil.gateway.protocol.s3.OperationPermission.Scope.EACH_KEY;
import static dev.anvil.gateway.protocol.s3.OperationPermission.Scope.TARGET;
import static dev.anvil.gateway.protocol.s3.OperationPermission.afterLookup;
import static dev.anvil.gateway.protocol.s3.OperationPermission.deletion;
import static dev.anvil.gateway.protocol.s3.OperationPermission.listing;
import static dev.anvil.gateway.protocol.s3.OperationPermission.lockChange;
import static dev.anvil.gateway.protocol.s3.OperationPermission.preflight;
import static dev.anvil.gateway.protocol.s3.OperationPermission.uploadByForm;
import static dev.anvil.gateway.protocol.s3.Route.account;
import static dev.anvil.gateway.protocol.s3.Route.bucket;
import static dev.anvil.gateway.protocol.s3.Route.control;
import static dev.anvil.gateway.protocol.s3.Route.copy;
import static dev.anvil.gateway.protocol.s3.Route.newBucket;
import static dev.anvil.gateway.protocol.s3.Route.object;
import static dev.anvil.gateway.security.acl.AclPermission.READ;
import static dev.anvil.gateway.security.acl.AclPermission.READ_ACP;
import static dev.anvil.gateway.security.acl.AclPermission.WRITE;
import static dev.anvil.gateway.security.acl.AclPermission.WRITE_ACP;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_CREATE;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_DELETE;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_LIST;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_READ;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_WRITE;
import static dev.anvil.gateway.security.auth.ShortAction.OBJECT_READ;
import static dev.anvil.gateway.security.auth.ShortAction.OBJECT_WRITE;
import static dev.anvil.s3.http.Method.DELETE;
import static dev.anvil.s3.http.Method.GET;
import static dev.anvil.s3.http.Method.HEAD;
import static dev.anvil.s3.http.Method.OPTIONS;
import static dev.anvil.s3.http.Method.POST;
import static dev.anvil.s3.http.Method.PUT;

import dev.anvil.gateway.security.acl.AclPermission;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.s3.http.Method;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All operations of S3 with their routes and permissions. The list includes unsupported ones, because their requests
 * could otherwise be mistaken for other operations.
 *
 * <p>The permission consists of the action in short policies, the action in bucket policies if its name differs from
 * that of the operation, and the grant that also permits the operation: in the access control list of the bucket, or
 * with {@code afterLookup} in that of the object.
 */
public enum S3Operation {
    // Account.
    LIST_BUCKETS(account(GET), BUCKET_LIST, "ListAllMyBuckets"),

    // Buckets.
    CREATE_BUCKET(newBucket(PUT), BUCKET_CREATE),
    HEAD_BUCKET(bucket(HEAD), BUCKET_READ, "ListBucket", READ),
    DELETE_BUCKET(bucket(DELETE), BUCKET_DELETE),
    GET_BUCKET_LOCATION(bucket(GET, "location"), BUCKET_READ),

    // Listings.
    LIST_OBJECTS(bucket(GET), listing("ListBucket")),
    LIST_OBJECTS_V2(bucket(GET, "list-type=2"), listing("ListBucket")),
    LIST_OBJECT_VERSIONS(bucket(GET, "versions"), listing("ListBucketVersions")),
    LIST_MULTIPART_UPLOADS(bucket(GET, "uploads"), listing("ListBucketMultipartUploads")),

    // Objects.
    GET_OBJECT(object(GET), afterLookup(OBJECT_READ, "GetObject", READ)),
    HEAD_OBJECT(object(HEAD), afterLookup(OBJECT_READ, "GetObject", READ)),
    PUT_OBJECT(object(PUT), OBJECT_WRITE, WRITE),
    COPY_OBJECT(copy(), OBJECT_WRITE, "PutObject", WRITE),
    DELETE_OBJECT(object(DELETE), deletion(TARGET)),
    DELETE_OBJECTS(bucket(POST, "delete"), deletion(EACH_KEY)),
    POST_OBJECT(bucket(POST), uploadByForm()),
    GET_OBJECT_ATTRIBUTES(object(GET, "attributes"), afterLookup(OBJECT_READ, "GetObjectAttributes", READ)),
    RENAME_OBJECT(object(PUT, "renameObject"), OBJECT_WRITE, "PutObject"),
    UPDATE_OBJECT_ENCRYPTION(object(PUT, "encryption"), OBJECT_WRITE),
    GET_OBJECT_ANNOTATION(object(GET, "annotation", "annotationName"), OBJECT_READ),
    LIST_OBJECT_ANNOTATIONS(object(GET, "annotation"), OBJECT_READ),
    PUT_OBJECT_ANNOTATION(object(PUT, "annotation"), OBJECT_WRITE),
    DELETE_OBJECT_ANNOTATION(object(DELETE, "annotation"), OBJECT_WRITE),
    RESTORE_OBJECT(object(POST, "restore"), OBJECT_WRITE),
    SELECT_OBJECT_CONTENT(object(POST, "select", "select-type=2"), afterLookup(OBJECT_READ, "GetObject", READ)),
    GET_OBJECT_TORRENT(object(GET, "torrent"), OBJECT_READ),

    // Multipart uploads.
    CREATE_MULTIPART_UPLOAD(object(POST, "uploads"), OBJECT_WRITE, "PutObject", WRITE),
    UPLOAD_PART(object(PUT, "partNumber", "uploadId"), OBJECT_WRITE, "PutObject", WRITE),
    UPLOAD_PART_COPY(copy("partNumber", "uploadId"), OBJECT_WRITE, "PutObject", WRITE),
    COMPLETE_MULTIPART_UPLOAD(object(POST, "uploadId"), OBJECT_WRITE, "PutObject", WRITE),
    ABORT_MULTIPART_UPLOAD(object(DELETE, "uploadId"), OBJECT_WRITE, WRITE),
    GET_PART(object(GET, "part", "uploadId"), OBJECT_READ),
    LIST_PARTS(object(GET, "uploadId"), OBJECT_WRITE, "ListMultipartUploadParts", WRITE),

    // Properties of objects.
    GET_OBJECT_ACL(object(GET, "acl"), afterLookup(OBJECT_READ, "GetObjectAcl", READ_ACP)),
    PUT_OBJECT_ACL(object(PUT, "acl"), afterLookup(OBJECT_WRITE, "PutObjectAcl", WRITE_ACP)),
    GET_OBJECT_TAGGING(object(GET, "tagging"), afterLookup(OBJECT_READ, "GetObjectTagging")),
    PUT_OBJECT_TAGGING(object(PUT, "tagging"), afterLookup(OBJECT_WRITE, "PutObjectTagging")),
    DELETE_OBJECT_TAGGING(object(DELETE, "tagging"), afterLookup(OBJECT_WRITE, "DeleteObjectTagging")),
    GET_OBJECT_RETENTION(object(GET, "retention"), OBJECT_READ),
    PUT_OBJECT_RETENTION(object(PUT, "retention"), lockChange("PutObjectRetention")),
    GET_OBJECT_LEGAL_HOLD(object(GET, "legal-hold"), OBJECT_READ),
    PUT_OBJECT_LEGAL_HOLD(object(PUT, "legal-hold"), lockChange("PutObjectLegalHold")),

    // Settings of buckets.
    GET_BUCKET_ACL(bucket(GET, "acl"), BUCKET_READ, READ_ACP),
    PUT_BUCKET_ACL(bucket(PUT, "acl"), BUCKET_WRITE, WRITE_ACP),
    GET_BUCKET_VERSIONING(bucket(GET, "versioning"), BUCKET_READ),
    PUT_BUCKET_VERSIONING(bucket(PUT, "versioning"), BUCKET_WRITE),
    GET_BUCKET_TAGGING(bucket(GET, "tagging"), BUCKET_READ),
    PUT_BUCKET_TAGGING(bucket(PUT, "tagging"), BUCKET_WRITE),
    DELETE_BUCKET_TAGGING(bucket(DELETE, "tagging"), BUCKET_WRITE, "PutBucketTagging"),
    GET_BUCKET_CORS(bucket(GET, "cors"), BUCKET_READ, "GetBucketCORS"),
    PUT_BUCKET_CORS(bucket(PUT, "cors"), BUCKET_WRITE, "PutBucketCORS"),
    DELETE_BUCKET_CORS(bucket(DELETE, "cors"), BUCKET_WRITE, "PutBucketCORS"),
    GET_BUCKET_POLICY(bucket(GET, "policy"), BUCKET_READ),
    PUT_BUCKET_POLICY(bucket(PUT, "policy"), BUCKET_WRITE),
    DELETE_BUCKET_POLICY(bucket(DELETE, "policy"), BUCKET_WRITE),
    GET_BUCKET_POLICY_STATUS(bucket(GET, "policyStatus"), BUCKET_READ),
    GET_PUBLIC_ACCESS_BLOCK(bucket(GET, "publicAccessBlock"), BUCKET_READ, "GetBucketPublicAccessBlock"),
    PUT_PUBLIC_ACCESS_BLOCK(bucket(PUT, "publicAccessBlock"), BUCKET_WRITE, "PutBucketPublicAccessBlock"),
    DELETE_PUBLIC_ACCESS_BLOCK(bucket(DELETE, "publicAccessBlock"), BUCKET_WRITE, "PutBucketPublicAccessBlock"),
    GET_BUCKET_OWNERSHIP_CONTROLS(bucket(GET, "ownershipControls"), BUCKET_READ),
    PUT_BUCKET_OWNERSHIP_CONTROLS(bucket(PUT, "ownershipControls"), BUCKET_WRITE),
    DELETE_BUCKET_OWNERSHIP_CONTROLS(bucket(DELETE, "ownershipControls"), BUCKET_WRITE, "PutBucketOwnershipControls"),
    GET_BUCKET_LIFECYCLE_CONFIGURATION(bucket(GET, "lifecycle"), BUCKET_READ, "GetLifecycleConfiguration"),
    PUT_BUCKET_LIFECYCLE_CONFIGURATION(bucket(PUT, "lifecycle"), BUCKET_WRITE, "PutLifecycleConfiguration"),
    DELETE_BUCKET_LIFECYCLE(bucket(DELETE, "lifecycle"), BUCKET_WRITE, "PutLifecycleConfiguration"),
    GET_OBJECT_LOCK_CONFIGURATION(bucket(GET, "object-lock"), BUCKET_READ, "GetBucketObjectLockConfiguration"),
    PUT_OBJECT_LOCK_CONFIGURATION(bucket(PUT, "object-lock"), BUCKET_WRITE, "PutBucketObjectLockConfiguration"),
    GET_BUCKET_ENCRYPTION(bucket(GET, "encryption"), BUCKET_READ, "GetEncryptionConfiguration"),
    PUT_BUCKET_ENCRYPTION(bucket(PUT, "encryption"), BUCKET_WRITE, "PutEncryptionConfiguration"),
    DELETE_BUCKET_ENCRYPTION(bucket(DELETE, "encryption"), BUCKET_WRITE, "PutEncryptionConfiguration"),
    GET_BUCKET_REQUEST_PAYMENT(bucket(GET, "requestPayment"), BUCKET_READ),
    PUT_BUCKET_REQUEST_PAYMENT(bucket(PUT, "requestPayment"), BUCKET_WRITE),
    GET_BUCKET_WEBSITE(bucket(GET, "website"), BUCKET_READ),
    PUT_BUCKET_WEBSITE(bucket(PUT, "website"), BUCKET_WRITE),
    DELETE_BUCKET_WEBSITE(bucket(DELETE, "website"), BUCKET_WRITE),
    GET_BUCKET_NOTIFICATION_CONFIGURATION(bucket(GET, "notification"), BUCKET_READ, "GetBucketNotification"),
    PUT_BUCKET_NOTIFICATION_CONFIGURATION(bucket(PUT, "notification"), BUCKET_WRITE, "PutBucketNotification"),
    GET_BUCKET_LOGGING(bucket(GET, "logging"), BUCKET_READ),
    PUT_BUCKET_LOGGING(bucket(PUT, "logging"), BUCKET_WRITE),
    GET_BUCKET_REPLICATION(bucket(GET, "replication"), BUCKET_READ, "GetReplicationConfiguration"),
    PUT_BUCKET_REPLICATION(bucket(PUT, "replication"), BUCKET_WRITE, "PutReplicationConfiguration"),
    DELETE_BUCKET_REPLICATION(bucket(DELETE, "replication"), BUCKET_WRITE, "PutReplicationConfiguration"),
    GET_BUCKET_ACCELERATE_CONFIGURATION(bucket(GET, "accelerate"), BUCKET_READ, "GetAccelerateConfiguration"),
    PUT_BUCKET_ACCELERATE_CONFIGURATION(bucket(PUT, "accelerate"), BUCKET_WRITE, "PutAccelerateConfiguration"),
    GET_BUCKET_DEFAULT_STORAGE_CLASS(bucket(GET, "default-storage-class"), BUCKET_READ),
    PUT_BUCKET_DEFAULT_STORAGE_CLASS(bucket(PUT, "default-storage-class"), BUCKET_WRITE),
    GET_BUCKET_ABAC(bucket(GET, "abac"), BUCKET_READ),
    PUT_BUCKET_ABAC(bucket(PUT, "abac"), BUCKET_WRITE),
    GET_BUCKET_METADATA_TABLE_CONFIGURATION(bucket(GET, "metadataTable"), BUCKET_READ),
    DELETE_BUCKET_METADATA_TABLE_CONFIGURATION(bucket(DELETE, "metadataTable"), BUCKET_WRITE),
    GET_BUCKET_METADATA_CONFIGURATION(bucket(GET, "metadataConfiguration"), BUCKET_READ),
    DELETE_BUCKET_METADATA_CONFIGURATION(bucket(DELETE, "metadataConfiguration"), BUCKET_WRITE),
    CREATE_BUCKET_METADATA_TABLE_CONFIGURATION(bucket(POST, "metadataTable"), BUCKET_WRITE),
    CREATE_BUCKET_METADATA_CONFIGURATION(bucket(POST, "metadataConfiguration"), BUCKET_WRITE),
    UPDATE_BUCKET_METADATA_INVENTORY_TABLE_CONFIGURATION(bucket(PUT, "metadataInventoryTable"), BUCKET_WRITE),
    UPDATE_BUCKET_METADATA_JOURNAL_TABLE_CONFIGURATION(bucket(PUT, "metadataJournalTable"), BUCKET_WRITE),
    UPDATE_BUCKET_METADATA_ANNOTATION_TABLE_CONFIGURATION(bucket(PUT, "metadataAnnotationTable"), BUCKET_WRITE),

    // Settings that a bucket can have several times. The names of their actions in bucket policies are derived, such as
    // s3:GetAnalyticsConfiguration, and s3:PutAnalyticsConfiguration also to delete one.
    GET_BUCKET_ANALYTICS_CONFIGURATION(bucket(GET, "analytics", "id"), "Analytics"),
    PUT_BUCKET_ANALYTICS_CONFIGURATION(bucket(PUT, "analytics"), "Analytics"),
    DELETE_BUCKET_ANALYTICS_CONFIGURATION(bucket(DELETE, "analytics"), "Analytics"),
    LIST_BUCKET_ANALYTICS_CONFIGURATIONS(bucket(GET, "analytics"), "Analytics"),
    GET_BUCKET_INTELLIGENT_TIERING_CONFIGURATION(bucket(GET, "intelligent-tiering", "id"), "IntelligentTiering"),
    PUT_BUCKET_INTELLIGENT_TIERING_CONFIGURATION(bucket(PUT, "intelligent-tiering"), "IntelligentTiering"),
    DELETE_BUCKET_INTELLIGENT_TIERING_CONFIGURATION(bucket(DELETE, "intelligent-tiering"), "IntelligentTiering"),
    LIST_BUCKET_INTELLIGENT_TIERING_CONFIGURATIONS(bucket(GET, "intelligent-tiering"), "IntelligentTiering"),
    GET_BUCKET_INVENTORY_CONFIGURATION(bucket(GET, "inventory", "id"), "Inventory"),
    PUT_BUCKET_INVENTORY_CONFIGURATION(bucket(PUT, "inventory"), "Inventory"),
    DELETE_BUCKET_INVENTORY_CONFIGURATION(bucket(DELETE, "inventory"), "Inventory"),
    LIST_BUCKET_INVENTORY_CONFIGURATIONS(bucket(GET, "inventory"), "Inventory"),
    GET_BUCKET_METRICS_CONFIGURATION(bucket(GET, "metrics", "id"), "Metrics"),
    PUT_BUCKET_METRICS_CONFIGURATION(bucket(PUT, "metrics"), "Metrics"),
    DELETE_BUCKET_METRICS_CONFIGURATION(bucket(DELETE, "metrics"), "Metrics"),
    LIST_BUCKET_METRICS_CONFIGURATIONS(bucket(GET, "metrics"), "Metrics"),

    // S3 Control, a second API for the tags of buckets.
    LIST_TAGS_FOR_RESOURCE(control(GET), BUCKET_READ),
    TAG_RESOURCE(control(POST), BUCKET_WRITE),
    UNTAG_RESOURCE(control(DELETE), BUCKET_WRITE),

    // The change feed, and MinIO's extension that reads it.
    READ_EVENTS(bucket(GET, "anvil-events"), OperationPermission.listing("ListBucket")),
    LISTEN_BUCKET_NOTIFICATION(bucket(GET, "events"), OperationPermission.listing("ListBucket")),

    // Other operations. ListenNotification is an extension of MinIO, whose requests would otherwise be treated as
    // listings.
    LISTEN_ACCOUNT_NOTIFICATION(
            "ListenNotification",
            new Route(GET, ResourceLevel.ACCOUNT, List.of("events"), Map.of(), List.of()),
            OperationPermission.of(BUCKET_READ, "ListenNotification")),
    CREATE_SESSION(bucket(GET, "session"), BUCKET_READ),
    BUCKET_HISTORY(bucket(POST, "anvil-history"), OperationPermission.history()),
    ACCOUNT_HISTORY(
            new Route(POST, ResourceLevel.ACCOUNT, List.of("anvil-history"), Map.of(), List.of()),
            OperationPermission.history()),
    PREFLIGHT_BUCKET("Preflight", bucket(OPTIONS), preflight()),
    PREFLIGHT_OBJECT("Preflight", object(OPTIONS), preflight());

    private final String apiName;
    private final Route route;
    private final OperationPermission permission;

    S3Operation(Route route, ShortAction action) {
        this(route, action, "", null);
    }

    S3Operation(Route route, ShortAction action, String policyAction) {
        this(route, action, policyAction, null);
    }

    S3Operation(Route route, ShortAction action, AclPermission grant) {
        this(route, action, "", grant);
    }

    S3Operation(Route route, ShortAction action, String policyAction, @Nullable AclPermission grant) {
        this.apiName = apiName(name());
        this.route = route;
        this.permission = OperationPermission.of(action, policyAction.isEmpty() ? apiName : policyAction, grant);
    }

    S3Operation(Route route, OperationPermission permission) {
        this.apiName = apiName(name());
        this.route = route;
        this.permission = permission;
    }

    /** @param configuration the part of the actions in bucket policies that follows Get or Put */
    S3Operation(Route route, String configuration) {
        this(
                route,
                route.method() == GET
                        ? OperationPermission.of(BUCKET_READ, "Get" + configuration + "Configuration")
                        : OperationPermission.of(BUCKET_WRITE, "Put" + configuration + "Configuration"));
    }

    /** For operations whose name differs from that of the constant. */
    S3Operation(String apiName, Route route, OperationPermission permission) {
        this.apiName = apiName;
        this.route = route;
        this.permission = permission;
    }

    private static String apiName(String constant) {
        StringBuilder name = new StringBuilder();
        for (String word : constant.split("_", -1)) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }

    /** Returns the name in the documentation of AWS. */
    public String apiName() {
        return apiName;
    }

    public Method method() {
        return route.method();
    }

    /** Returns whether any region can answer the request. */
    public boolean isAnsweredInAnyRegion() {
        return this == GET_BUCKET_LOCATION || this == PREFLIGHT_BUCKET || this == PREFLIGHT_OBJECT;
    }

    /** Such requests are not forwarded to another region, because they would keep a permit while they wait. */
    public boolean waitsForEvents() {
        return this == READ_EVENTS || this == LISTEN_BUCKET_NOTIFICATION;
    }

    /** Returns whether the response is a listing, whose contents depend on parameters. */
    public boolean isListing() {
        return this == LIST_BUCKETS || permission.scope() == OperationPermission.Scope.PREFIX;
    }

    public boolean isOfS3Control() {
        return route.isOfS3Control();
    }

    public ResourceLevel level() {
        return route.level();
    }

    public OperationPermission permission() {
        return permission;
    }

    /** Returns the parameter that names the part of the bucket or object, such as {@code acl}. */
    public Optional<String> subResource() {
        return route.parameters().stream().findFirst();
    }

    Route route() {
        return route;
    }
}
