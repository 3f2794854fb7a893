package dev.anvil.gateway.protocol.s3;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.s3.http.Method;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A gateway with a few buckets, objects and an upload, and a valid request for each of its operations. */
final class ValidRequests implements AutoCloseable {
    private static final String LOCK = "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule>"
            + "<DefaultRetention><Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>";

    private static final Set<S3Operation> CHANGE_NOTHING =
            EnumSet.of(S3Operation.SELECT_OBJECT_CONTENT, S3Operation.RESTORE_OBJECT);

    record Request(String path, String body, String... headers) {}

    final MemoryGateway gateway = new MemoryGateway();
    private final String upload;
    private final String part;

    ValidRequests() {
        gateway.send("PUT", "/photos", "x-amz-acl", "public-read-write");
        gateway.send("PUT", "/photos/cat", "meow");
        gateway.send("PUT", "/locked", "x-amz-bucket-object-lock-enabled", "true");
        gateway.send("PUT", "/locked/cat", "meow");
        gateway.send("PUT", "/empty");
        gateway.send(
                "PUT",
                "/photos?policy",
                "{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":{\"Service\":\"logging.s3.amazonaws.com\"},"
                        + "\"Action\":\"s3:PutObject\",\"Resource\":\"arn:aws:s3:::photos/*\"}}");
        upload = gateway.send("POST", "/photos/film?uploads").element("UploadId");
        part = gateway.send("PUT", "/photos/film?partNumber=1&uploadId=" + upload, "x")
                .header("etag");
    }

    /** Replaces the placeholders of an example. */
    String withIds(String document) {
        return document.replace("$OWNER", MemoryGateway.user("acme").tenant().canonicalId())
                .replace("$PART", part);
    }

    static List<S3Operation> supported() {
        try (MemoryGateway all = new MemoryGateway()) {
            HandlerTable handlers = all.part(HandlerTable.class);
            return Arrays.stream(S3Operation.values())
                    .filter(operation -> handlers.find(operation).isPresent())
                    .toList();
        }
    }

    /** Returns the supported operations that change something. */
    static List<S3Operation> changes() {
        return supported().stream().filter(ValidRequests::isChange).toList();
    }

    private static boolean isChange(S3Operation operation) {
        return EnumSet.of(Method.PUT, Method.POST, Method.DELETE).contains(operation.method())
                && !CHANGE_NOTHING.contains(operation);
    }

    @Override
    public void close() {
        gateway.close();
    }

    /** Sends the valid request with further headers. */
    Reply send(S3Operation operation, String... headers) {
        return sendDocument(operation, of(operation).body(), headers);
    }

    /** Sends the valid request with another body. */
    Reply sendDocument(S3Operation operation, String body, String... headers) {
        Request request = of(operation);
        List<String> all = new ArrayList<>(List.of(request.headers()));
        if (operation == S3Operation.DELETE_OBJECTS) {
            all.addAll(List.of("content-md5", md5(body)));
        }
        all.addAll(List.of(headers));
        return gateway.send(
                operation.method().name(),
                request.path(),
                body.getBytes(StandardCharsets.UTF_8),
                all.toArray(String[]::new));
    }

    private static String md5(String body) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(body.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    static String completion(String tag) {
        return "<CompleteMultipartUpload><Part><ETag>" + tag.replace("\"", "&quot;")
                + "</ETag><PartNumber>1</PartNumber></Part></CompleteMultipartUpload>";
    }

    private static String acl() {
        String owner = MemoryGateway.user("acme").tenant().canonicalId();
        String type = " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=";
        return "<AccessControlPolicy><Owner><ID>" + owner + "</ID></Owner><AccessControlList><Grant><Grantee" + type
                + "\"Group\"><URI>http://acs.amazonaws.com/groups/global/AllUsers</URI></Grantee>"
                + "<Permission>READ</Permission></Grant><Grant><Grantee" + type + "\"CanonicalUser\"><ID>" + owner
                + "</ID></Grantee><Permission>FULL_CONTROL</Permission></Grant></AccessControlList></AccessControlPolicy>";
    }

    Request of(S3Operation operation) {
        String tags = "<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>";
        return switch (operation) {
            case CREATE_BUCKET ->
                new Request(
                        "/new",
                        "<CreateBucketConfiguration><LocationConstraint>" + MemoryGateway.REGION
                                + "</LocationConstraint><Tags><Tag><Key>a</Key><Value>b</Value></Tag></Tags>"
                                + "</CreateBucketConfiguration>");
            case DELETE_BUCKET -> new Request("/empty", "");
            case PUT_OBJECT -> new Request("/photos/new", "x");
            case COPY_OBJECT -> new Request("/photos/new", "", "x-amz-copy-source", "photos/cat");
            case DELETE_OBJECT -> new Request("/photos/cat", "");
            case DELETE_OBJECTS ->
                new Request("/photos?delete", "<Delete><Quiet>false</Quiet><Object><Key>cat</Key></Object></Delete>");
            case POST_OBJECT ->
                new Request(
                        "/photos",
                        "--b\r\nContent-Disposition: form-data; name=\"key\"\r\n\r\nk\r\n"
                                + "--b\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\nx\r\n--b--\r\n",
                        "content-type",
                        "multipart/form-data; boundary=b");
            case CREATE_MULTIPART_UPLOAD -> new Request("/photos/new?uploads", "");
            case UPLOAD_PART -> new Request("/photos/film?partNumber=2&uploadId=" + upload, "x");
            case UPLOAD_PART_COPY ->
                new Request("/photos/film?partNumber=2&uploadId=" + upload, "", "x-amz-copy-source", "photos/cat");
            case COMPLETE_MULTIPART_UPLOAD -> new Request("/photos/film?uploadId=" + upload, completion(part));
            case ABORT_MULTIPART_UPLOAD -> new Request("/photos/film?uploadId=" + upload, "");
            case PUT_OBJECT_ACL -> new Request("/photos/cat?acl", acl());
            case PUT_OBJECT_TAGGING -> new Request("/photos/cat?tagging", tags);
            case DELETE_OBJECT_TAGGING -> new Request("/photos/cat?tagging", "");
            case PUT_OBJECT_RETENTION ->
                new Request(
                        "/locked/cat?retention",
                        "<Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>2030-01-01T00:00:00Z</RetainUntilDate>"
                                + "</Retention>");
            case PUT_OBJECT_LEGAL_HOLD ->
                new Request("/locked/cat?legal-hold", "<LegalHold><Status>ON</Status></LegalHold>");
            case PUT_BUCKET_ACL -> new Request("/photos?acl", acl());
            case PUT_BUCKET_VERSIONING ->
                new Request(
                        "/photos?versioning",
                        "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
            case LIST_TAGS_FOR_RESOURCE -> ofS3Control("", "");
            case TAG_RESOURCE ->
                ofS3Control(
                        "",
                        "<TagResourceRequest><Tags><Tag><Key>a</Key><Value>b</Value></Tag></Tags></TagResourceRequest>");
            case UNTAG_RESOURCE -> ofS3Control("?tagKeys=a", "");
            case PUT_BUCKET_TAGGING -> new Request("/photos?tagging", tags);
            case PUT_BUCKET_CORS ->
                new Request(
                        "/photos?cors",
                        "<CORSConfiguration><CORSRule><ID>a</ID><AllowedHeader>*</AllowedHeader>"
                                + "<AllowedMethod>GET</AllowedMethod><AllowedOrigin>*</AllowedOrigin>"
                                + "<ExposeHeader>ETag</ExposeHeader><MaxAgeSeconds>60</MaxAgeSeconds></CORSRule>"
                                + "</CORSConfiguration>");
            case PUT_BUCKET_POLICY ->
                new Request(
                        "/photos?policy",
                        "{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"s3:GetObject\","
                                + "\"Resource\":\"arn:aws:s3:::photos/*\"}}");
            case PUT_PUBLIC_ACCESS_BLOCK ->
                new Request(
                        "/photos?publicAccessBlock",
                        "<PublicAccessBlockConfiguration><BlockPublicAcls>true</BlockPublicAcls>"
                                + "</PublicAccessBlockConfiguration>");
            case PUT_BUCKET_OWNERSHIP_CONTROLS ->
                new Request(
                        "/photos?ownershipControls",
                        "<OwnershipControls><Rule><ObjectOwnership>ObjectWriter</ObjectOwnership></Rule>"
                                + "</OwnershipControls>");
            case PUT_BUCKET_LIFECYCLE_CONFIGURATION ->
                new Request(
                        "/photos?lifecycle",
                        "<LifecycleConfiguration><Rule><ID>a</ID><Status>Enabled</Status><Filter><And><Prefix>a/</Prefix><Tag><Key>a</Key><Value>"
                                + " b</Value></Tag><ObjectSizeGreaterThan>1</ObjectSizeGreaterThan>"
                                + "<ObjectSizeLessThan>9</ObjectSizeLessThan></And></Filter>"
                                + "<Expiration><Date>2030-01-01</Date></Expiration><NoncurrentVersionExpiration>"
                                + "<NoncurrentDays>1</NoncurrentDays><NewerNoncurrentVersions>2</NewerNoncurrentVersions>"
                                + "</NoncurrentVersionExpiration></Rule><Rule><Status>Disabled</Status><Prefix>b</Prefix>"
                                + "<AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation>"
                                + "</AbortIncompleteMultipartUpload></Rule></LifecycleConfiguration>");
            case PUT_OBJECT_LOCK_CONFIGURATION -> new Request("/locked?object-lock", LOCK);
            case PUT_BUCKET_ENCRYPTION ->
                new Request(
                        "/photos?encryption",
                        "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"
                                + "<SSEAlgorithm>AES256</SSEAlgorithm></ApplyServerSideEncryptionByDefault>"
                                + "<BucketKeyEnabled>true</BucketKeyEnabled></Rule></ServerSideEncryptionConfiguration>");
            case PUT_BUCKET_REQUEST_PAYMENT ->
                new Request(
                        "/photos?requestPayment",
                        "<RequestPaymentConfiguration><Payer>BucketOwner</Payer></RequestPaymentConfiguration>");
            case PUT_BUCKET_WEBSITE ->
                new Request(
                        "/photos?website",
                        "<WebsiteConfiguration><IndexDocument><Suffix>index.html</Suffix></IndexDocument><ErrorDocument>"
                                + "<Key>error.html</Key></ErrorDocument><RoutingRules><RoutingRule><Condition>"
                                + "<KeyPrefixEquals>old/</KeyPrefixEquals></Condition><Redirect>"
                                + "<HostName>example.org</HostName><ReplaceKeyPrefixWith>new/</ReplaceKeyPrefixWith>"
                                + "<HttpRedirectCode>302</HttpRedirectCode></Redirect></RoutingRule></RoutingRules>"
                                + "</WebsiteConfiguration>");
            case PUT_BUCKET_NOTIFICATION_CONFIGURATION ->
                new Request(
                        "/photos?notification",
                        "<NotificationConfiguration><QueueConfiguration><Id>a</Id><Queue>arn:minio:sqs::shop:webhook"
                                + "</Queue><Event>s3:ObjectCreated:*</Event><Filter><S3Key><FilterRule>"
                                + "<Name>prefix</Name><Value>in/</Value></FilterRule></S3Key></Filter>"
                                + "</QueueConfiguration></NotificationConfiguration>");
            case PUT_BUCKET_REPLICATION ->
                new Request(
                        "/photos?replication",
                        "<ReplicationConfiguration><Role>any</Role><Rule><Status>Enabled</Status>"
                                + "<Filter><Prefix>in/</Prefix></Filter><Destination><Bucket>arn:aws:s3:::site</Bucket>"
                                + "</Destination></Rule></ReplicationConfiguration>");
            case PUT_BUCKET_LOGGING ->
                new Request(
                        "/empty?logging",
                        "<BucketLoggingStatus><LoggingEnabled><TargetBucket>photos</TargetBucket>"
                                + "<TargetPrefix>log/</TargetPrefix><TargetObjectKeyFormat><PartitionedPrefix>"
                                + "<PartitionDateSource>EventTime</PartitionDateSource></PartitionedPrefix>"
                                + "</TargetObjectKeyFormat></LoggingEnabled></BucketLoggingStatus>");
            case PUT_BUCKET_ACCELERATE_CONFIGURATION ->
                new Request(
                        "/photos?accelerate",
                        "<AccelerateConfiguration><Status>Suspended</Status></AccelerateConfiguration>");
            case DELETE_BUCKET_TAGGING,
                    DELETE_BUCKET_CORS,
                    DELETE_BUCKET_POLICY,
                    DELETE_PUBLIC_ACCESS_BLOCK,
                    DELETE_BUCKET_OWNERSHIP_CONTROLS,
                    DELETE_BUCKET_LIFECYCLE,
                    DELETE_BUCKET_ENCRYPTION,
                    DELETE_BUCKET_WEBSITE,
                    DELETE_BUCKET_REPLICATION ->
                new Request("/photos?" + String.join("&", operation.route().parameters()), "");
            case LIST_BUCKETS -> new Request("/", "");
            case LIST_OBJECTS_V2 -> new Request("/photos?list-type=2", "");
            case LIST_PARTS -> new Request("/photos/film?uploadId=" + upload, "");
            case GET_OBJECT_ATTRIBUTES ->
                new Request("/photos/cat?attributes", "", "x-amz-object-attributes", "ObjectParts");
            case SELECT_OBJECT_CONTENT ->
                new Request(
                        "/photos/cat?select&select-type=2",
                        "<SelectObjectContentRequest><Expression>select * from S3Object</Expression>"
                                + "<ExpressionType>SQL</ExpressionType><InputSerialization><CSV/></InputSerialization>"
                                + "<OutputSerialization><CSV/></OutputSerialization></SelectObjectContentRequest>");
            default -> withoutBody(operation);
        };
    }

    private static Request withoutBody(S3Operation operation) {
        if (isChange(operation)) {
            throw new IllegalArgumentException("Please add a valid request for " + operation);
        }
        return new Request(
                (operation.level() == ResourceLevel.OBJECT ? "/photos/cat?" : "/photos?")
                        + String.join("&", operation.route().parameters()),
                "");
    }

    private static Request ofS3Control(String query, String body) {
        return new Request(
                "/v20180820/tags/arn:aws:s3:::photos" + query,
                body,
                S3ControlCall.ACCOUNT_HEADER,
                MemoryGateway.user("acme").tenant().accountId());
    }
}
