package dev.anvil.gateway.s3;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No request succeeds while a header, or an element of its document, is ignored. */
final class IgnoredPartsTest {
    private static final String UNKNOWN_HEADER = "x-amz-not-invented-yet";
    private static final String LOCK = "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule>"
            + "<DefaultRetention><Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>";

    private static final Set<S3Operation> CHANGE_NOTHING =
            EnumSet.of(S3Operation.SELECT_OBJECT_CONTENT, S3Operation.RESTORE_OBJECT);

    /** A valid request without the headers that only tests add. */
    private record Request(String path, String body, String... headers) {}

    private final MemoryGateway gateway = new MemoryGateway();
    private String upload = "";
    private String part = "";

    @BeforeEach
    void createBuckets() {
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

    @AfterEach
    void close() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({
        "x-amz-write-offset-bytes,     4,              NotImplemented",
        "x-amz-rename-source,          photos/dog,     NotImplemented",
        "x-amz-object-lock-event-hold, ON,             NotImplemented",
        "x-amz-user-agent,             aws-sdk-js,     ''",
        "If-Modified-Since,            'Sat, 01 Jan 2000 00:00:00 GMT', ''",
        "If-Unmodified-Since,          'Sat, 01 Jan 2000 00:00:00 GMT', PreconditionFailed",
        "If-Unmodified-Since,          'Fri, 20 Nov 2026 11:00:00 GMT', ''",
        "Content-Range,                bytes 4-5/6,    InvalidRequest",
    })
    void headerOfAnUploadHasAnEffectOrIsRefused(String name, String value, String code) {
        Reply reply = gateway.send("PUT", "/photos/cat", "purr", name, value);
        assertThat(reply.code()).isEqualTo(code);
        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo(code.isEmpty() ? "purr" : "meow");
        if (code.equals("NotImplemented")) {
            assertThat(reply.text()).contains(name);
            assertThat(reply.details()).containsEntry("Header", name);
        }
    }

    @Test
    void modificationTimeIsAConditionOfAllChangesOfObjects() {
        String[] since = {"if-unmodified-since", "Sat, 01 Jan 2000 00:00:00 GMT"};
        assertThat(gateway.send("DELETE", "/photos/cat", since).code()).isEqualTo("PreconditionFailed");
        assertThat(gateway.send(
                                "PUT",
                                "/photos/cat",
                                since[0],
                                since[1],
                                "x-amz-copy-source",
                                "locked/cat",
                                "x-amz-storage-class",
                                "STANDARD_IA")
                        .code())
                .isEqualTo("PreconditionFailed");
        String film = gateway.send("POST", "/photos/cat?uploads").element("UploadId");
        String tag = gateway.send("PUT", "/photos/cat?partNumber=1&uploadId=" + film, "x")
                .header("etag");
        assertThat(gateway.send("POST", "/photos/cat?uploadId=" + film, completion(tag), since[0], since[1])
                        .code())
                .isEqualTo("PreconditionFailed");
        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
        assertThat(gateway.send("PUT", "/photos/new", "x", since[0], since[1]).status())
                .isEqualTo(200);
    }

    @Test
    void unknownFieldOfAFormIsRefused() {
        Request form = validRequest(S3Operation.POST_OBJECT);
        String body = form.body()
                .replace(
                        "\"key\"\r\n\r\nk",
                        "\"" + UNKNOWN_HEADER + "\"\r\n\r\n1\r\n--b\r\n"
                                + "Content-Disposition: form-data; name=\"key\"\r\n\r\nk");
        assertThat(gateway.send("POST", form.path(), body, "content-type", "multipart/form-data; boundary=b")
                        .code())
                .isEqualTo("NotImplemented");
        assertThat(gateway.send("GET", "/photos/k").code()).isEqualTo("NoSuchKey");
    }

    /** The list of operations is complete, so a new one needs a request here. */
    @ParameterizedTest
    @MethodSource("changes")
    void everyChangingOperationRefusesUnknownHeaders(S3Operation operation) {
        Request request = validRequest(operation);
        List<String> headers = new ArrayList<>(List.of(request.headers()));
        headers.addAll(List.of(UNKNOWN_HEADER, "1"));
        Reply refused = send(operation, request, headers);
        assertThat(refused.code()).isEqualTo("NotImplemented");
        assertThat(refused.details()).containsEntry("Header", UNKNOWN_HEADER);
        // Proves that nothing else was wrong, and that the refused request has not changed anything.
        assertThat(send(operation, request, List.of(request.headers())).code()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void everyChangingOperationRefusesUnknownElements(S3Operation operation) {
        Request request = validRequest(operation);
        boolean isXml = request.body().startsWith("<");
        for (int end = isXml ? request.body().indexOf("</") : -1;
                end >= 0;
                end = request.body().indexOf("</", end + 1)) {
            String body = request.body().substring(0, end) + "<Unheard/>"
                    + request.body().substring(end);
            Reply refused = send(operation, new Request(request.path(), body), headersFor(operation, body));
            assertThat(refused.code()).as(body).isIn("MalformedXML", "NotImplemented");
        }
        assertThat(send(operation, request, List.of(request.headers())).code()).isEmpty();
    }

    /** Text beside elements, and in a document without any. */
    @ParameterizedTest
    @MethodSource("changes")
    void everyChangingOperationRefusesTextBetweenElements(S3Operation operation) {
        Request request = validRequest(operation);
        if (!request.body().startsWith("<")) {
            return;
        }
        for (int end = request.body().indexOf("></");
                end >= 0;
                end = request.body().indexOf("></", end + 1)) {
            String body = request.body().substring(0, end + 1) + "text"
                    + request.body().substring(end + 1);
            Reply refused = send(operation, new Request(request.path(), body), headersFor(operation, body));
            assertThat(refused.code()).as(body).isEqualTo("MalformedXML");
        }
        assertThat(send(operation, request, List.of(request.headers())).code()).isEmpty();
    }

    /** Tools change settings in the document that they get, and send it back. */
    @ParameterizedTest
    @MethodSource("changes")
    void acceptsTheDocumentsThatItReturns(S3Operation operation) {
        Request request = validRequest(operation);
        if (operation.method() != Method.PUT
                || !request.body().startsWith("<")
                || operation == S3Operation.CREATE_BUCKET) {
            return;
        }
        assertThat(send(operation, request, List.of(request.headers())).code()).isEmpty();
        String returned = gateway.send("GET", request.path()).text();
        assertThat(gateway.send("PUT", request.path(), returned).code())
                .as(returned)
                .isEmpty();
        assertThat(gateway.send("GET", request.path()).text()).isEqualTo(returned);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "publicAccessBlock | <PublicAccessBlockConfiguration>text</PublicAccessBlockConfiguration>",
                "publicAccessBlock | <PublicAccessBlockConfiguration><RestrictPublicBucket>true</RestrictPublicBucket>"
                        + "</PublicAccessBlockConfiguration>",
                "object-lock | <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rules>"
                        + "<DefaultRetention><Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rules>"
                        + "</ObjectLockConfiguration>",
                "lifecycle | <LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/><OnlyTag>old</OnlyTag>"
                        + "<Expiration><Days>1</Days></Expiration></Rule></LifecycleConfiguration>",
                "lifecycle | <LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/><Expiration><Days>1</Days>"
                        + "<KeepNewest>3</KeepNewest></Expiration></Rule></LifecycleConfiguration>"
            })
    void misspelledSettingIsNotStored(String settingAndDocument) {
        String[] parts = settingAndDocument.split(" \\| ", -1);
        String before = gateway.send("GET", "/locked?" + parts[0]).text();
        Reply refused = gateway.send("PUT", "/locked?" + parts[0], parts[1]);
        assertThat(refused.code()).isEqualTo("MalformedXML");
        assertThat(refused.text())
                .containsAnyOf(
                        "'PublicAccessBlockConfiguration'",
                        "'RestrictPublicBucket'",
                        "'Rules'",
                        "'OnlyTag'",
                        "'KeepNewest'");
        assertThat(gateway.send("GET", "/locked?" + parts[0]).text()).isEqualTo(before);
    }

    private static List<S3Operation> changes() {
        try (MemoryGateway all = new MemoryGateway()) {
            HandlerTable handlers = all.part(HandlerTable.class);
            return Arrays.stream(S3Operation.values())
                    .filter(operation ->
                            EnumSet.of(Method.PUT, Method.POST, Method.DELETE).contains(operation.method()))
                    .filter(operation -> !CHANGE_NOTHING.contains(operation))
                    .filter(operation -> handlers.find(operation).isPresent())
                    .toList();
        }
    }

    private Reply send(S3Operation operation, Request request, List<String> headers) {
        return gateway.send(
                operation.method().name(),
                request.path(),
                request.body().getBytes(StandardCharsets.UTF_8),
                headers.toArray(String[]::new));
    }

    private static List<String> headersFor(S3Operation operation, String body) {
        return operation == S3Operation.DELETE_OBJECTS ? List.of("content-md5", md5(body)) : List.of();
    }

    private static String md5(String body) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(body.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String completion(String tag) {
        return "<CompleteMultipartUpload><Part><ETag>" + tag.replace("\"", "&quot;")
                + "</ETag><PartNumber>1</PartNumber></Part></CompleteMultipartUpload>";
    }

    private static String acl() {
        String owner = MemoryGateway.app("acme").tenant().canonicalId();
        String type = " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=";
        return "<AccessControlPolicy><Owner><ID>" + owner + "</ID></Owner><AccessControlList><Grant><Grantee" + type
                + "\"Group\"><URI>http://acs.amazonaws.com/groups/global/AllUsers</URI></Grantee>"
                + "<Permission>READ</Permission></Grant><Grant><Grantee" + type + "\"CanonicalUser\"><ID>" + owner
                + "</ID></Grantee><Permission>FULL_CONTROL</Permission></Grant></AccessControlList></AccessControlPolicy>";
    }

    private Request validRequest(S3Operation operation) {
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
            case DELETE_OBJECTS -> {
                String body = "<Delete><Quiet>false</Quiet><Object><Key>cat</Key></Object></Delete>";
                yield new Request("/photos?delete", body, "content-md5", md5(body));
            }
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
            default -> throw new IllegalArgumentException("Please add a valid request for " + operation);
        };
    }
}
