package dev.anvil.console.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.console.page.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.CopyObjectResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

class BulkActionControllerTest {
    private static final BulkActionController.Transfer MOVE = new BulkActionController.Transfer(
            List.of("old/a"), "old/", "bucket", "new/", "", true, BulkActionController.IfExists.ASK);

    /** The entity tags by key. */
    private final Map<String, String> objects = new HashMap<>(Map.of("old/a", "first"));

    private Runnable afterCopy = () -> {};

    private final S3Client s3 = new S3Client() {
        @Override
        public HeadObjectResponse headObject(HeadObjectRequest request) {
            return HeadObjectResponse.builder().eTag(objects.get(request.key())).build();
        }

        @Override
        public CopyObjectResponse copyObject(CopyObjectRequest request) {
            objects.put(request.destinationKey(), objects.getOrDefault(request.sourceKey(), "missing"));
            afterCopy.run();
            return CopyObjectResponse.builder().build();
        }

        @Override
        public DeleteObjectResponse deleteObject(DeleteObjectRequest request) {
            if (request.ifMatch() != null && !request.ifMatch().equals(objects.get(request.key()))) {
                throw S3Exception.builder().statusCode(412).build();
            }
            objects.remove(request.key());
            return DeleteObjectResponse.builder().build();
        }

        @Override
        public String serviceName() {
            return "s3";
        }

        @Override
        public void close() {}
    };

    @Test
    void aMoveDeletesTheSource() {
        assertThat(BulkActionController.copy(s3, "bucket", "old/a", MOVE)).isTrue();

        assertThat(objects).isEqualTo(Map.of("new/a", "first"));
    }

    @Test
    void aMoveKeepsASourceThatWasOverwrittenAfterItsCopy() {
        afterCopy = () -> objects.put("old/a", "second");

        assertThatThrownBy(() -> BulkActionController.copy(s3, "bucket", "old/a", MOVE))
                .isInstanceOf(ProblemException.class);

        assertThat(objects).isEqualTo(Map.of("old/a", "second", "new/a", "first"));
    }
}
