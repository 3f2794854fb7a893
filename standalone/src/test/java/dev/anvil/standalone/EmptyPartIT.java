package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** An empty part has no blob, but clients that download part by part ask for it. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class EmptyPartIT {
    private static final String BUCKET = "empty-part";

    @Test
    void emptyPartCanBeReadByItsNumber(Instance up) {
        try (S3Client s3 = up.client()) {
            s3.createBucket(create -> create.bucket(BUCKET));
            String upload = s3.createMultipartUpload(
                            create -> create.bucket(BUCKET).key("k"))
                    .uploadId();
            String tag = s3.uploadPart(
                            part -> part.bucket(BUCKET)
                                    .key("k")
                                    .uploadId(upload)
                                    .partNumber(2),
                            RequestBody.empty())
                    .eTag();
            CompletedPart part = CompletedPart.builder().partNumber(2).eTag(tag).build();
            s3.completeMultipartUpload(complete ->
                    complete.bucket(BUCKET).key("k").uploadId(upload).multipartUpload(all -> all.parts(part)));

            assertThat(s3.getObjectAsBytes(get -> get.bucket(BUCKET).key("k").partNumber(2))
                            .asByteArray())
                    .isEmpty();
            assertThat(s3.headObject(head -> head.bucket(BUCKET).key("k").partNumber(2))
                            .partsCount())
                    .isOne();
            assertThatThrownBy(() -> s3.getObjectAsBytes(
                            get -> get.bucket(BUCKET).key("k").partNumber(1)))
                    .hasMessageContaining("not satisfiable");
        }
    }
}
