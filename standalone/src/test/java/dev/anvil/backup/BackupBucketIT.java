package dev.anvil.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.anvil.standalone.setting.BackupSettings;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.s3.S3Client;

/** This test of the library backup-place is in this module, because it needs a running store. */
@NullMarked
@RunsIn(Level.CI)
@ExtendWith(SharedInstance.class)
class BackupBucketIT {
    private static final String BUCKET = "catalogue-backups";

    @Test
    void storesFilesOfSeveralPartsAndDeletesInterruptedOnes(Instance store) throws Exception {
        String name = "whole";
        String interrupted = "interrupted";
        byte[] content = "123456789".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
        Map<String, String> keys = Map.of(
                "ANVIL_BACKUP_ACCESS_KEY",
                store.keys().id(),
                "ANVIL_BACKUP_SECRET_KEY",
                store.keys().secret());
        String address = BackupSettings.parsePlace("--to", store.s3Endpoint() + "/" + BUCKET + "/site/one/");
        try (S3Client s3 = store.client();
                BackupPlace place = BackupPlace.of(address, keys, InstantSource.system())) {
            s3.createBucket(request -> request.bucket(BUCKET));

            BackupPlace.StoredFile file = place.write(name, 0, out -> out.write(content));
            assertThatThrownBy(() -> place.write(interrupted, 0, out -> {
                        out.write(1);
                        out.close();
                        throw new IOException("lost");
                    }))
                    .hasMessage("lost");

            assertThat(place.list(""))
                    .extracting(BackupPlace.StoredFile::path, BackupPlace.StoredFile::bytes)
                    .containsExactly(tuple(name, (long) content.length));
            assertThat(Arrays.mismatch(place.read(file).readAllBytes(), content))
                    .isNegative();
            place.delete(name);
            place.delete(interrupted);
            assertThat(place.list("")).isEmpty();
            assertThat(s3.listMultipartUploads(request -> request.bucket(BUCKET))
                            .uploads())
                    .isEmpty();
            s3.deleteBucket(request -> request.bucket(BUCKET));
        }
    }
}
