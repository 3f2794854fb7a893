package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The requests for a bucket are recorded as objects in another bucket. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.PROXIES)
class AccessLogCollectorIT {
    private static final String BUCKET = "images";
    private static final String LOGS = "logs";

    @Test
    void requestsAreRecorded(Instance suite) {
        try (S3Client s3 = suite.client()) {
            s3.createBucket(b -> b.bucket(BUCKET));
            s3.createBucket(b -> b.bucket(LOGS));
            s3.putBucketPolicy(b -> b.bucket(LOGS).policy("""
                    {"Statement": {"Effect": "Allow", "Principal": {"Service": "logging.s3.amazonaws.com"},
                      "Action": "s3:PutObject", "Resource": "arn:aws:s3:::logs/*"}}"""));
            s3.putBucketLogging(b -> b.bucket(BUCKET)
                    .bucketLoggingStatus(status -> status.loggingEnabled(
                            enabled -> enabled.targetBucket(LOGS).targetPrefix("images/"))));
            s3.putObject(b -> b.bucket(BUCKET).key("a b"), RequestBody.fromString("0123456789"));
            var _ = s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("a b").range("bytes=0-3"));
            s3.listObjectsV2(b -> b.bucket(BUCKET).prefix("a"));
            s3.deleteObjects(b -> b.bucket(BUCKET).delete(delete -> delete.objects(object -> object.key("a b"))));
            List<String> expected = List.of(
                    " REST.PUT.OBJECT a%20b \"PUT /images/a%20b HTTP/1.1\" 200 - - 10 ",
                    " REST.GET.OBJECT a%20b \"GET /images/a%20b HTTP/1.1\" 206 - 4 10 ",
                    " REST.GET.BUCKET - \"GET /images?list-type=2&prefix=a HTTP/1.1\" 200 - ",
                    " BATCH.DELETE.OBJECT a%20b - 204 - ",
                    " REST.POST.MULTI_OBJECT_DELETE - \"POST /images?delete HTTP/1.1\" 200 - ");
            Waiting.until(
                    "the log contains the requests",
                    Duration.ofSeconds(30),
                    () -> expected.stream().allMatch(request -> lines(s3).anyMatch(line -> line.contains(request))));
            assertThat(lines(s3)).allMatch(line -> line.contains(" images [") && line.contains("aws-sdk-java"));
        }
    }

    private static Stream<String> lines(S3Client s3) {
        return s3.listObjectsV2(b -> b.bucket(LOGS).prefix("images/")).contents().stream()
                .flatMap(object -> s3.getObjectAsBytes(b -> b.bucket(LOGS).key(object.key()))
                        .asUtf8String()
                        .lines());
    }
}
