package dev.anvil.gateway.protocol.s3.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.model.BucketName;
import dev.anvil.model.ShortPolicy;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessLogCollectorTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBuckets() {
        gateway.send("PUT", "/photos");
        gateway.send("PUT", "/logs");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void administratorOfTheTargetNeedsNoPolicy() {
        assertThat(enable("logs", "").status()).isEqualTo(200);
        assertThat(gateway.send("GET", "/photos?logging").text()).doesNotContain("Granted");
        assertThat(deliveredLogs()).isEqualTo(1);
    }

    @Test
    void grantOfAnAdministratorEndsWithTheTarget() {
        enable("logs", "");
        gateway.send("DELETE", "/logs");
        gateway.send("PUT", "/logs");
        assertThat(deliveredLogs()).isZero();
    }

    @Test
    void deliveryThatAPolicyAllowedEndsWithThePolicy() {
        allow("\"Service\": \"logging.s3.amazonaws.com\"", "photos");
        enable("logs", "");
        gateway.send("DELETE", "/logs?policy");
        assertThat(deliveredLogs()).isZero();
    }

    @Test
    void administratorCannotOverrideADenialOrAnotherAccount() {
        gateway.send("PUT", "/logs?policy", """
                {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject",
                  "Resource": "arn:aws:s3:::logs/*"}}""");
        assertThat(enable("logs", "").code()).isEqualTo("AccessDenied");
        gateway.as(MemoryGateway.user("globex", new ShortPolicy("*", "*"))).send("PUT", "/theirs");
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("*", "*")));
        assertThat(enable("theirs", "").code()).isEqualTo("AccessDenied");
    }

    @Test
    void formatOfKeysIsReturnedOnlyIfItWasSent() {
        enable("logs", "");
        assertThat(gateway.send("GET", "/photos?logging").text()).doesNotContain("TargetObjectKeyFormat");
        enable("logs", "<TargetObjectKeyFormat><SimplePrefix/></TargetObjectKeyFormat>");
        assertThat(gateway.send("GET", "/photos?logging").text()).contains("<TargetObjectKeyFormat><SimplePrefix");
    }

    @Test
    void clientsCannotSendAGrant() {
        String document = "<BucketLoggingStatus><LoggingEnabled><TargetBucket>logs</TargetBucket></LoggingEnabled>"
                + "<GrantedBucket>1</GrantedBucket></BucketLoggingStatus>";
        assertThat(gateway.send("PUT", "/photos?logging", document).code()).isEqualTo("MalformedXML");
    }

    private int deliveredLogs() {
        gateway.send(
                "POST",
                "/photos?delete",
                "<Delete><Object><Key>a</Key></Object></Delete>",
                "x-amz-sdk-checksum-algorithm",
                "CRC32");
        gateway.part(AccessLogDelivery.class).close();
        return gateway.send("GET", "/logs?list-type=2")
                .xml()
                .children("Contents")
                .size();
    }

    @Test
    void onlyBucketsThatAllowItReceiveLogs() {
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("*", "photos"), new ShortPolicy("object:*", "logs/*")));
        assertThat(enable("missing", "").code()).isEqualTo("InvalidTargetBucketForLogging");
        assertThat(enable("logs", "").code()).isEqualTo("AccessDenied");
        allow("\"AWS\": \"*\"", "photos");
        assertThat(enable("logs", "").code()).as("services are not users").isEqualTo("AccessDenied");
        allow("\"Service\": \"logging.s3.amazonaws.com\"", "other");
        assertThat(enable("logs", "").code()).as("another bucket").isEqualTo("AccessDenied");
        allow("\"Service\": \"logging.s3.amazonaws.com\"", "photos");
        assertThat(enable("logs", "").status()).isEqualTo(200);
        assertThat(gateway.send("GET", "/photos?logging").text())
                .contains("<TargetBucket>logs</TargetBucket><TargetPrefix>photos/</TargetPrefix>");
        assertThat(gateway.send("PUT", "/photos?logging", "<BucketLoggingStatus/>")
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("GET", "/photos?logging").text()).doesNotContain("TargetBucket");
    }

    @Test
    void otherAccountsCannotEnableLogging() {
        allow("\"Service\": \"logging.s3.amazonaws.com\"", "photos");
        gateway.send("PUT", "/photos?policy", """
                        {"Statement": {"Effect": "Allow", "Principal": "*", "Action": "s3:PutBucketLogging",
                          "Resource": "arn:aws:s3:::photos"}}""");
        gateway.as(MemoryGateway.user("globex", new ShortPolicy("*", "*")));
        assertThat(enable("logs", "").code()).isEqualTo("AccessDenied");
    }

    @Test
    void recordsOfDeletionsAreStoredInTheTargetBucket() {
        allow("\"Service\": \"logging.s3.amazonaws.com\"", "photos");
        enable("logs", """
                <TargetObjectKeyFormat><PartitionedPrefix><PartitionDateSource>EventTime</PartitionDateSource>
                </PartitionedPrefix></TargetObjectKeyFormat>""");
        gateway.send("PUT", "/photos/a%20b", "x");
        gateway.send(
                "POST",
                "/photos?delete",
                "<Delete><Object><Key>a b</Key></Object><Object><Key>c\"\nd</Key></Object></Delete>",
                "x-amz-sdk-checksum-algorithm",
                "CRC32",
                "user-agent",
                "a \"quoted\" agent");
        gateway.part(AccessLogDelivery.class).close();
        List<String> keys = gateway.send("GET", "/logs?list-type=2").xml().children("Contents").stream()
                .map(object -> object.text("Key").orElseThrow())
                .toList();
        assertThat(keys)
                .singleElement()
                .satisfies(key -> assertThat(key)
                        .matches("photos/\\d{12}/eu-west-1/photos/2026/11/20/2026-11-20-00-00-00-[0-9A-F]{16}"));
        assertThat(gateway.send("GET", "/logs/" + keys.getFirst()).text().lines())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line)
                        .contains(" photos [20/Nov/2026:10:00:00 +0000] 127.0.0.1 arn:aws:iam::")
                        .contains("\"a %22quoted%22 agent\""))
                .anySatisfy(line -> assertThat(line).contains(" BATCH.DELETE.OBJECT a%20b - 204 - "))
                .anySatisfy(line -> assertThat(line).contains(" BATCH.DELETE.OBJECT c%22%0Ad - 204 - "));
    }

    @ParameterizedTest
    @CsvSource({
        "GET_OBJECT, REST.GET.OBJECT",
        "LIST_OBJECTS_V2, REST.GET.BUCKET",
        "LIST_MULTIPART_UPLOADS, REST.GET.UPLOADS",
        "UPLOAD_PART, REST.PUT.PART",
        "GET_BUCKET_VERSIONING, REST.GET.VERSIONING",
        "PUT_OBJECT_LEGAL_HOLD, REST.PUT.LEGAL_HOLD",
    })
    void operationsHaveTheNamesOfAws(S3Operation operation, String name) {
        assertThat(AccessLogRecordFormat.nameOf(operation)).isEqualTo(name);
    }

    private void allow(String principal, String source) {
        String policy = """
                {"Statement": {"Effect": "Allow", "Principal": {%s}, "Action": "s3:PutObject",
                  "Resource": "arn:aws:s3:::logs/photos/*",
                  "Condition": {"ArnLike": {"aws:SourceArn": "arn:aws:s3:::%s"}}}}""";
        gateway.buckets.putSetting(
                new BucketName("logs"),
                MemoryGateway.user("acme").tenant().id(),
                BucketSetting.POLICY,
                policy.formatted(principal, source),
                "test");
    }

    private Reply enable(String target, String keyFormat) {
        return gateway.send(
                "PUT",
                "/photos?logging",
                "<BucketLoggingStatus><LoggingEnabled><TargetBucket>" + target
                        + "</TargetBucket><TargetPrefix>photos/</TargetPrefix>" + keyFormat
                        + "</LoggingEnabled></BucketLoggingStatus>");
    }
}
