package dev.anvil.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@RunsIn(Level.CI)
class LoggedRequestTest {
    private static final List<String> EXPECTED =
            List.of("PutObject:PreconditionFailed", "PutBucketReplication:NotImplemented", "PutObject:SlowDown");

    @ParameterizedTest
    @CsvSource(textBlock = """
            GetObject,            304, -,                              false
            GetObject,            499, RequestTimeout,                 false
            HeadObject,           404, NoSuchKey,                      false
            HeadBucket,           404, NoSuchBucket,                   false
            GetBucketCors,        404, NoSuchCORSConfiguration,        false
            PutObject,            412, PreconditionFailed,             false
            PutBucketReplication, 501, NotImplemented,                 false
            CopyObject,           412, PreconditionFailed,             true
            DeleteObjects,        501, NotImplemented,                 true
            ListBuckets,          400, AuthorizationHeaderMalformed,   true
            GetObject,            404, NoSuchBucket,                   true
            UploadPart,           404, NoSuchUpload,                   true
            PutObject,            503, SlowDown,                       true
            """)
    void onlyAbsenceAndDeclaredRefusalsAreExpected(String operation, int status, String code, boolean unexpected) {
        assertThat(new LoggedRequest("PUT", "/bucket/key", operation, status, code).isUnexpected(EXPECTED))
                .isEqualTo(unexpected);
    }
}
