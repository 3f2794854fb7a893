package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.SharedInstance;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Reads an object of 10,000 parts in a process with a heap of 512 MB. */
@ExtendWith(SharedInstance.class)
class ManyPartsReadIT {
    private static final int PARTS = 10_000;
    private static final String PART = "01234";
    private static final int READERS = 100;

    /** All parts refer to the blob of one small object, which is sufficient for reading. */
    private static void makeParts(Instance up) throws Exception {
        PostgresUrl url = PostgresUrl.parse("REGIONAL_DATABASE_URL", up.value("REGIONAL_DATABASE_URL"));
        try (Connection connection = DriverManager.getConnection(url.jdbcUrl(), url.user(), url.password());
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    insert into version_part (bucket_id, commit_id, part_number, start, size, blob_id, etag)
                    select bucket_id, commit_id, i, (i - 1) * size, size, blob_id, etag
                    from object_version, generate_series(1, %1$d) as i
                    where key = 'long';
                    update object_version set blob_id = null, part_count = %1$d, size = %1$d * size
                    where key = 'long'
                    """.formatted(PARTS));
        }
    }

    @Test
    void concurrentReadsOfSingleBytesAreServed(Instance up) throws Exception {
        try (S3Client s3 = up.client();
                ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            s3.createBucket(create -> create.bucket("films"));
            s3.putObject(put -> put.bucket("films").key("long"), RequestBody.fromString(PART));
            makeParts(up);
            List<Future<String>> bytes = new ArrayList<>();
            for (int reader = 0; reader < READERS; reader++) {
                int at = reader * (PARTS * PART.length() / READERS) + reader % PART.length();
                bytes.add(readers.submit(() -> read(s3, "bytes=" + at + "-" + at)));
            }
            for (int reader = 0; reader < READERS; reader++) {
                assertThat(bytes.get(reader).get()).isEqualTo(String.valueOf(reader % PART.length()));
            }
            assertThat(read(s3, "bytes=-3")).isEqualTo("234");
            // Reads more parts than one look-up returns layouts for.
            assertThat(read(s3, "bytes=1-999")).isEqualTo(PART.repeat(200).substring(1));
        }
    }

    private static String read(S3Client s3, String range) {
        return s3.getObjectAsBytes(get -> get.bucket("films").key("long").range(range))
                .asString(StandardCharsets.US_ASCII);
    }
}
