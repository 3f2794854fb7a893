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
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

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

        /** The first two pages of every folder have only delete markers. */
        @Override
        public ListObjectsV2Response listObjectsV2(ListObjectsV2Request request) {
            int page = request.continuationToken() == null ? 0 : Integer.parseInt(request.continuationToken());
            ListObjectsV2Response.Builder response = ListObjectsV2Response.builder();
            return page < 2
                    ? response.nextContinuationToken(Integer.toString(page + 1)).build()
                    : response.contents(objects.keySet().stream()
                                    .filter(key -> key.startsWith(request.prefix()))
                                    .map(key -> S3Object.builder().key(key).build())
                                    .toList())
                            .build();
        }

        @Override
        public DeleteObjectsResponse deleteObjects(DeleteObjectsRequest request) {
            request.delete().objects().forEach(object -> objects.remove(object.key()));
            return DeleteObjectsResponse.builder().build();
        }

        @Override
        public String serviceName() {
            return "s3";
        }

        @Override
        public void close() {}
    };

    @Test
    void aDeletionContinuesPastDeleteMarkers() {
        objects.putAll(Map.of("file", "", "other/b", "", "stays", ""));
        var next = new BulkActionController.Selection(List.of("file", "old/", "other/"), null);
        for (int request = 0; request < 5; request++) {
            BulkActionController.Deletion answer = BulkActionController.delete(s3, "bucket", next);
            next = new BulkActionController.Selection(answer.remaining(), answer.token());
        }

        assertThat(next.keys()).isEmpty();
        assertThat(objects).containsOnlyKeys("stays");
    }

    @Test
    void aTransferFindsTheKeysAfterDeleteMarkers() {
        assertThat(BulkActionController.keys(s3, "bucket", "old/", "", 25)).containsExactly("old/a");
    }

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
