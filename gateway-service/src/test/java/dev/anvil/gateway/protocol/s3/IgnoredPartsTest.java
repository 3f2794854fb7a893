package dev.anvil.gateway.protocol.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.s3.http.Method;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request is refused if ignoring a part of it would do harm. Other headers are ignored. */
final class IgnoredPartsTest {
    private static final String CHANGES = "dev.anvil.gateway.protocol.s3.ValidRequests#changes";

    private final ValidRequests requests = new ValidRequests();
    private final MemoryGateway gateway = requests.gateway;

    @AfterEach
    void close() {
        requests.close();
    }

    @ParameterizedTest
    @CsvSource({
        "x-amz-write-offset-bytes,     4,              NotImplemented",
        "x-amz-rename-source,          photos/dog,     NotImplemented",
        "x-amz-object-lock-event-hold, ON,             NotImplemented",
        "x-amz-object-lock-event-hold, OFF,            ''",
        "x-amz-object-lock-for-ever,   true,           NotImplemented",
        "x-amz-server-side-encryption-context, e30=,   NotImplemented",
        "x-amz-checksum-sha3,          AAAA,           InvalidRequest",
        "x-amz-user-agent,             aws-sdk-js,     ''",
        "x-amz-metadata-directive,     REPLACE,        ''",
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
        assertThat(gateway.send(
                                "POST",
                                "/photos/cat?uploadId=" + film,
                                ValidRequests.completion(tag),
                                since[0],
                                since[1])
                        .code())
                .isEqualTo("PreconditionFailed");
        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
        assertThat(gateway.send("PUT", "/photos/new", "x", since[0], since[1]).status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "COPY_OBJECT,               x-amz-copy-source-range,       bytes=0-1",
        "COPY_OBJECT,               x-amz-copy-source-if-colour,   red",
        "CREATE_MULTIPART_UPLOAD,   x-amz-object-lock-event-hold,  ON",
        "COMPLETE_MULTIPART_UPLOAD, x-amz-checksum-sha3,           AAAA",
        "ABORT_MULTIPART_UPLOAD,    x-amz-if-match-initiated-time, 'Sat, 01 Jan 2000 00:00:00 GMT'",
        "UPLOAD_PART,               content-range,                 bytes 0-0/2",
        "DELETE_OBJECT,             if-none-match,                 *",
        "DELETE_OBJECTS,            if-match,                      *",
        "POST_OBJECT,               if-none-match,                 *",
        "POST_OBJECT,               x-amz-server-side-encryption,  AES256",
        "CREATE_BUCKET,             x-amz-bucket-object-lock-days, 1",
    })
    void criticalHeaderWithoutAnEffectIsRefused(S3Operation operation, String name, String value) {
        Reply refused = requests.send(operation, name, value);
        assertThat(refused.code()).isIn("NotImplemented", "InvalidRequest");
        assertThat(refused.text()).containsIgnoringCase(name.replace("sha3", ""));
        // Proves that nothing else was wrong.
        assertThat(requests.send(operation).code()).isEmpty();
    }

    /** The list of operations is complete, so a new one needs a valid request. */
    @ParameterizedTest
    @MethodSource(CHANGES)
    void everyChangingOperationIgnoresUnknownHeaders(S3Operation operation) {
        Reply reply = requests.send(operation, "x-amz-api-version", "2006-03-01", "x-amz-not-invented-yet", "1");
        assertThat(reply.code()).isEmpty();
    }

    /** Some clients add the headers of their uploads to all requests. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "UPLOAD_PART",
                "UPLOAD_PART_COPY",
                "COMPLETE_MULTIPART_UPLOAD",
                "ABORT_MULTIPART_UPLOAD",
                "DELETE_OBJECT",
                "DELETE_OBJECTS",
                "PUT_OBJECT_TAGGING",
                "DELETE_BUCKET"
            })
    void headersOfNewObjectsAreIgnoredInOtherOperations(S3Operation operation) {
        Reply reply = requests.send(
                operation,
                "x-amz-acl",
                "private",
                "x-amz-storage-class",
                "STANDARD",
                "x-amz-meta-mtime",
                "1",
                "x-amz-server-side-encryption",
                "AES256",
                "x-amz-object-lock-legal-hold",
                "ON",
                "x-amz-checksum-algorithm",
                "CRC32",
                "x-amz-checksum-mode",
                "ENABLED");
        assertThat(reply.code()).isEmpty();
    }

    @Test
    void conditionAtTheStartOfAnUploadIsCheckedThenAndAtItsCompletion() {
        assertThat(gateway.send("POST", "/photos/cat?uploads", "if-none-match", "*")
                        .code())
                .isEqualTo("PreconditionFailed");

        String upload = gateway.send("POST", "/photos/dog?uploads", "if-none-match", "*")
                .element("UploadId");
        String tag = gateway.send("PUT", "/photos/dog?partNumber=1&uploadId=" + upload, "x")
                .header("etag");
        gateway.send("PUT", "/photos/dog", "woof");
        assertThat(gateway.send("POST", "/photos/dog?uploadId=" + upload, ValidRequests.completion(tag))
                        .code())
                .isEqualTo("PreconditionFailed");
        assertThat(gateway.send("GET", "/photos/dog").text()).isEqualTo("woof");
    }

    @ParameterizedTest
    @CsvSource({"x-amz-write-offset-bytes, NotImplemented, NoSuchKey", "x-amz-not-invented-yet, '', ''"})
    void fieldOfAFormIsTreatedLikeAHeader(String name, String code, String codeOfGet) {
        assertThat(postWithField(name, "1").code()).isEqualTo(code);
        assertThat(gateway.send("GET", "/photos/k").code()).isEqualTo(codeOfGet);
    }

    @ParameterizedTest
    @CsvSource({
        "PUT_OBJECT_TAGGING,      s3:RequestObjectTag/a,       x-amz-tagging,                a=ok,       ok",
        "DELETE_OBJECT_TAGGING,   s3:RequestObjectTag/a,       x-amz-tagging,                a=ok,       ok",
        "COPY_OBJECT,             s3:RequestObjectTag/a,       x-amz-tagging,                a=ok,       ok",
        "GET_OBJECT,              s3:x-amz-acl,                x-amz-acl,                    private,    private",
        "DELETE_OBJECT,           s3:x-amz-server-side-encryption, x-amz-server-side-encryption, AES256, AES256",
        "PUT_BUCKET_CORS,         s3:RequestObjectTag/a,       x-amz-tagging,                a=ok,       ok",
        "PUT_BUCKET_OWNERSHIP_CONTROLS, s3:x-amz-object-ownership, x-amz-object-ownership,   ObjectWriter, ObjectWriter",
        "COPY_OBJECT,             s3:x-amz-meta-class,         x-amz-meta-class,             secret,     secret",
        "PUT_OBJECT_RETENTION,    s3:object-lock-mode,         x-amz-object-lock-mode,       COMPLIANCE, COMPLIANCE",
        "PUT_OBJECT_LEGAL_HOLD,   s3:object-lock-legal-hold,   x-amz-object-lock-legal-hold, OFF,        OFF",
        "CREATE_MULTIPART_UPLOAD, s3:x-amz-copy-source,        x-amz-copy-source,            photos/cat, photos/cat",
        "PUT_OBJECT,              s3:x-amz-metadata-directive, x-amz-metadata-directive,     COPY,       COPY",
    })
    void ignoredHeaderDoesNotSatisfyAPolicy(
            S3Operation operation, String key, String header, String value, String required) {
        denyUnless(key, required);
        assertThat(requests.send(operation, header, value).code()).isEqualTo("AccessDenied");
    }

    @ParameterizedTest
    @EnumSource(
            names = {"PUT_OBJECT", "COPY_OBJECT", "CREATE_MULTIPART_UPLOAD", "UPLOAD_PART", "COMPLETE_MULTIPART_UPLOAD"
            })
    void headerOfAnUploadSatisfiesAPolicy(S3Operation operation) {
        denyUnless("s3:x-amz-acl", "private");
        assertThat(requests.send(operation).code()).isEqualTo("AccessDenied");
        assertThat(requests.send(operation, "x-amz-acl", "private").code()).isEmpty();
    }

    @Test
    void encodedHeaderDoesNotEvadeADenial() {
        String policy = """
                {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
                  "Resource": "arn:aws:s3:::photos/*",
                  "Condition": {"StringEquals": {"s3:RequestObjectTag/class": "public"}}}}""";
        assertThat(gateway.send("PUT", "/photos?policy", policy).code()).isEmpty();
        String classIsPublic = "=?UTF-8?B?Y2xhc3M9cHVibGlj?=";
        Reply reply = requests.send(
                S3Operation.PUT_OBJECT, "x-amz-tagging", classIsPublic, "x-amz-anvil-encoded-headers", "x-amz-tagging");
        assertThat(reply.code()).isEqualTo("AccessDenied");
    }

    @Test
    void formCannotClaimTheHashOfOtherContent() {
        denyUnless("s3:x-amz-content-sha256", "abc");
        assertThat(postWithField("x-amz-content-sha256", "abc").code()).isEqualTo("AccessDenied");
    }

    @Test
    void expectedOwnerInAFormIsChecked() {
        assertThat(postWithField("x-amz-expected-bucket-owner", "globex").code())
                .isEqualTo("AccessDenied");
        assertThat(postWithField(
                                "x-amz-expected-bucket-owner",
                                MemoryGateway.user("acme").tenant().canonicalId())
                        .code())
                .isEmpty();
    }

    @Test
    void formCannotPretendToBeACopy() {
        denyUnless("s3:x-amz-copy-source", "photos/cat");
        assertThat(postWithField("x-amz-copy-source", "photos/cat").code()).isEqualTo("AccessDenied");
        assertThat(requests.send(S3Operation.COPY_OBJECT).code()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource(CHANGES)
    void everyChangingOperationRefusesUnknownElements(S3Operation operation) {
        String valid = requests.of(operation).body();
        for (int end = valid.startsWith("<") ? valid.indexOf("</") : -1; end >= 0; end = valid.indexOf("</", end + 1)) {
            String body = valid.substring(0, end) + "<Unheard/>" + valid.substring(end);
            assertThat(requests.sendDocument(operation, body).code()).as(body).isIn("MalformedXML", "NotImplemented");
        }
        assertThat(requests.send(operation).code()).isEmpty();
    }

    /** Text beside elements, and in a document without any. */
    @ParameterizedTest
    @MethodSource(CHANGES)
    void everyChangingOperationRefusesTextBetweenElements(S3Operation operation) {
        String valid = requests.of(operation).body();
        for (int end = valid.startsWith("<") ? valid.indexOf("></") : -1;
                end >= 0;
                end = valid.indexOf("></", end + 1)) {
            String body = valid.substring(0, end + 1) + "text" + valid.substring(end + 1);
            assertThat(requests.sendDocument(operation, body).code()).as(body).isEqualTo("MalformedXML");
        }
        assertThat(requests.send(operation).code()).isEmpty();
    }

    /** Tools change settings in the document that they get, and send it back. */
    @ParameterizedTest
    @MethodSource(CHANGES)
    void acceptsTheDocumentsThatItReturns(S3Operation operation) {
        ValidRequests.Request request = requests.of(operation);
        if (operation.method() != Method.PUT
                || !request.body().startsWith("<")
                || operation == S3Operation.CREATE_BUCKET) {
            return;
        }
        assertThat(requests.send(operation).code()).isEmpty();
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

    private Reply postWithField(String name, String value) {
        String field = "--b\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n";
        return requests.sendDocument(
                S3Operation.POST_OBJECT,
                field + requests.of(S3Operation.POST_OBJECT).body());
    }

    private void denyUnless(String conditionKey, String value) {
        for (String bucket : List.of("photos", "locked")) {
            String policy = """
                    {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:*",
                      "Resource": ["arn:aws:s3:::%1$s", "arn:aws:s3:::%1$s/*"],
                      "Condition": {"StringNotEquals": {"%2$s": "%3$s"}}}}
                    """.formatted(bucket, conditionKey, value);
            assertThat(gateway.send("PUT", "/" + bucket + "?policy", policy).code())
                    .isEmpty();
        }
    }
}
