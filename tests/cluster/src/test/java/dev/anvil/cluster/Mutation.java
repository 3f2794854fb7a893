package dev.anvil.cluster;

import static dev.anvil.cluster.Attempt.ABSENT;

import dev.anvil.gateway.protocol.s3.S3Operation;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes that random clients request, each named like its operation of S3 or of the history. {@link MutationTest}
 * fails if an operation of S3 is missing.
 */
enum Mutation {
    PUT_OBJECT(12, RandomClient::put),
    COPY_OBJECT(4, RandomClient::copy),
    DELETE_OBJECT(6, RandomClient::delete),
    DELETE_OBJECTS(1, RandomClient::deleteSeveral),
    /** Includes the operations on parts. */
    COMPLETE_MULTIPART_UPLOAD(4, RandomClient::putInParts),
    ABORT_MULTIPART_UPLOAD(1, RandomClient::abortUpload),
    PUT_OBJECT_TAGGING(5, RandomClient::tag),
    DELETE_OBJECT_TAGGING(1, RandomClient::removeTags),
    PUT_OBJECT_LEGAL_HOLD(6, RandomClient::hold),
    PUT_OBJECT_RETENTION(5, RandomClient::retain),
    PUT_OBJECT_ACL(1, client -> client.putAcl(client.key())),

    EXTRACT_ARCHIVE(2, client -> client.ofHistory().extractArchive()),
    CREATE_SNAPSHOT(2, client -> client.ofHistory().createSnapshot()),
    RESTORE(3, client -> client.ofHistory().restore()),
    UNDELETE(2, RandomClient::undelete),
    /** Includes the creation, the changes and the deletion of a branch. */
    MERGE(2, client -> client.ofHistory().merge()),
    PURGE_OBJECT(1, client -> client.ofHistory().purge()),

    CREATE_BUCKET(1, client -> client.changeAnotherBucket("PUT")),
    DELETE_BUCKET(1, client -> client.changeAnotherBucket("DELETE")),
    PUT_BUCKET_ACL(1, client -> client.putAcl("")),
    PUT_BUCKET_VERSIONING(
            "versioning",
            "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>",
            "Enabled",
            "Suspended"),
    PUT_BUCKET_TAGGING("tagging", "<Tagging><TagSet><Tag><Key>team</Key><Value>%s</Value></Tag></TagSet></Tagging>"),
    DELETE_BUCKET_TAGGING("tagging"),
    PUT_BUCKET_CORS(
            "cors",
            "<CORSConfiguration><CORSRule><ID>%s</ID><AllowedMethod>GET</AllowedMethod><AllowedOrigin>*</AllowedOrigin>"
                    + "</CORSRule></CORSConfiguration>"),
    DELETE_BUCKET_CORS("cors"),
    PUT_BUCKET_POLICY(
            "policy",
            "{\"Statement\":{\"Sid\":\"%s\",\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"s3:GetObjectTorrent\","
                    + "\"Resource\":\"arn:aws:s3:::BUCKET/*\"}}"),
    DELETE_BUCKET_POLICY("policy"),
    PUT_PUBLIC_ACCESS_BLOCK(
            "publicAccessBlock",
            "<PublicAccessBlockConfiguration><RestrictPublicBuckets>%s</RestrictPublicBuckets>"
                    + "</PublicAccessBlockConfiguration>",
            "true",
            "false"),
    DELETE_PUBLIC_ACCESS_BLOCK("publicAccessBlock"),
    PUT_BUCKET_OWNERSHIP_CONTROLS(
            "ownershipControls",
            "<OwnershipControls><Rule><ObjectOwnership>%s</ObjectOwnership></Rule></OwnershipControls>",
            "ObjectWriter",
            "BucketOwnerPreferred"),
    DELETE_BUCKET_OWNERSHIP_CONTROLS("ownershipControls"),
    /** No key has this prefix. */
    PUT_BUCKET_LIFECYCLE_CONFIGURATION(
            "lifecycle",
            "<LifecycleConfiguration><Rule><ID>%s</ID><Status>Enabled</Status><Filter><Prefix>old/</Prefix></Filter>"
                    + "<Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>"),
    DELETE_BUCKET_LIFECYCLE("lifecycle"),
    PUT_OBJECT_LOCK_CONFIGURATION(
            "object-lock",
            "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                    + "<Mode>GOVERNANCE</Mode>%s</DefaultRetention></Rule></ObjectLockConfiguration>",
            "<Days>3</Days>",
            "<Days>4</Days>"),
    PUT_BUCKET_ENCRYPTION(
            "encryption",
            "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256"
                    + "</SSEAlgorithm></ApplyServerSideEncryptionByDefault><BucketKeyEnabled>%s</BucketKeyEnabled>"
                    + "</Rule></ServerSideEncryptionConfiguration>",
            "true",
            "false"),
    DELETE_BUCKET_ENCRYPTION("encryption"),
    PUT_BUCKET_REQUEST_PAYMENT(
            "requestPayment",
            "<RequestPaymentConfiguration><Payer>%s</Payer></RequestPaymentConfiguration>",
            "BucketOwner",
            "Requester"),
    PUT_BUCKET_WEBSITE(
            "website",
            "<WebsiteConfiguration><IndexDocument><Suffix>%s</Suffix></IndexDocument></WebsiteConfiguration>"),
    DELETE_BUCKET_WEBSITE("website"),
    PUT_BUCKET_NOTIFICATION_CONFIGURATION(
            "notification",
            "<NotificationConfiguration><QueueConfiguration><Id>%s</Id><Queue>arn:minio:sqs::shop:webhook</Queue>"
                    + "<Event>s3:ObjectRemoved:*</Event></QueueConfiguration></NotificationConfiguration>");

    /** An operation that becomes supported needs an entry. */
    static final Set<S3Operation> NOT_SUPPORTED = EnumSet.of(
            S3Operation.RENAME_OBJECT,
            S3Operation.UPDATE_OBJECT_ENCRYPTION,
            S3Operation.PUT_OBJECT_ANNOTATION,
            S3Operation.DELETE_OBJECT_ANNOTATION,
            S3Operation.PUT_BUCKET_DEFAULT_STORAGE_CLASS,
            S3Operation.PUT_BUCKET_ABAC,
            S3Operation.DELETE_BUCKET_METADATA_TABLE_CONFIGURATION,
            S3Operation.DELETE_BUCKET_METADATA_CONFIGURATION,
            S3Operation.CREATE_BUCKET_METADATA_TABLE_CONFIGURATION,
            S3Operation.CREATE_BUCKET_METADATA_CONFIGURATION,
            S3Operation.UPDATE_BUCKET_METADATA_INVENTORY_TABLE_CONFIGURATION,
            S3Operation.UPDATE_BUCKET_METADATA_JOURNAL_TABLE_CONFIGURATION,
            S3Operation.UPDATE_BUCKET_METADATA_ANNOTATION_TABLE_CONFIGURATION,
            S3Operation.PUT_BUCKET_ANALYTICS_CONFIGURATION,
            S3Operation.DELETE_BUCKET_ANALYTICS_CONFIGURATION,
            S3Operation.PUT_BUCKET_INTELLIGENT_TIERING_CONFIGURATION,
            S3Operation.DELETE_BUCKET_INTELLIGENT_TIERING_CONFIGURATION,
            S3Operation.PUT_BUCKET_INVENTORY_CONFIGURATION,
            S3Operation.DELETE_BUCKET_INVENTORY_CONFIGURATION,
            S3Operation.PUT_BUCKET_METRICS_CONFIGURATION,
            S3Operation.DELETE_BUCKET_METRICS_CONFIGURATION);

    private static final Pattern NUMBERED = Pattern.compile("\\bn[0-9]+\\b");

    @FunctionalInterface
    interface Request {
        void send(RandomClient client) throws IOException;
    }

    private final int weight;
    private final Request request;
    private final @Nullable String setting;
    private final List<String> values;

    Mutation(int weight, Request request) {
        this.weight = weight;
        this.request = request;
        this.setting = null;
        this.values = List.of();
    }

    /**
     * Stores a setting of a bucket.
     *
     * @param document has the place for a value
     * @param values those to choose from; none: each value is new
     */
    Mutation(String setting, String document, String... values) {
        this.weight = 1;
        this.request = client -> client.putSetting(setting, document, List.of(values));
        this.setting = setting;
        this.values = List.of(values);
    }

    /** Deletes a setting of a bucket. */
    Mutation(String setting) {
        this.weight = 1;
        this.request = client -> client.deleteSetting(setting);
        this.setting = null;
        this.values = List.of();
    }

    int weight() {
        return weight;
    }

    void request(RandomClient client) throws IOException {
        request.send(client);
    }

    static Stream<Mutation> ofSettings() {
        return Arrays.stream(values()).filter(change -> change.setting != null);
    }

    /** Returns the parameter that names the setting. */
    String setting() {
        return setting == null ? "" : setting;
    }

    /** Finds the value in the document that a site returns. */
    String valueIn(String document) {
        if (values.isEmpty()) {
            Matcher numbered = NUMBERED.matcher(document);
            return numbered.find() ? numbered.group() : ABSENT;
        }
        return values.stream().filter(document::contains).findFirst().orElse(ABSENT);
    }
}
