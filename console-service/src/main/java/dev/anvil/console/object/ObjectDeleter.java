package dev.anvil.console.object;

import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Deletes objects with one request, apart from those whose keys do not fit into its XML. */
final class ObjectDeleter {
    /** The XML parser of the JDK accepts 100,000 escaped characters in a document, which has up to 1,000 keys. */
    private static final int MAX_ESCAPED_PER_KEY = 50;

    private ObjectDeleter() {}

    static DeleteObjectsResponse delete(S3Client client, String bucket, List<ObjectIdentifier> objects) {
        List<DeletedObject> deleted = new ArrayList<>();
        List<S3Error> errors = new ArrayList<>();
        List<ObjectIdentifier> batch = new ArrayList<>();
        for (ObjectIdentifier object : objects) {
            if (fitsIntoXml(object.key())) {
                batch.add(object);
                continue;
            }
            try {
                deleted.add(deleteOne(client, bucket, object));
            } catch (S3Exception e) {
                errors.add(S3Error.builder()
                        .key(object.key())
                        .message(e.awsErrorDetails().errorMessage())
                        .build());
            }
        }
        if (!batch.isEmpty()) {
            DeleteObjectsResponse response =
                    client.deleteObjects(request -> request.bucket(bucket).delete(delete -> delete.objects(batch)));
            deleted.addAll(response.deleted());
            errors.addAll(response.errors());
        }
        return DeleteObjectsResponse.builder().deleted(deleted).errors(errors).build();
    }

    private static DeletedObject deleteOne(S3Client client, String bucket, ObjectIdentifier object) {
        DeleteObjectResponse response = client.deleteObject(
                request -> request.bucket(bucket).key(object.key()).versionId(object.versionId()));
        return DeletedObject.builder()
                .key(object.key())
                .deleteMarker(response.deleteMarker())
                .deleteMarkerVersionId(response.versionId())
                .build();
    }

    private static boolean fitsIntoXml(String key) {
        return key.chars().noneMatch(c -> Character.isISOControl(c) || c >= 0xfffe)
                && key.chars().filter(c -> "&<>\"'".indexOf(c) >= 0).count() <= MAX_ESCAPED_PER_KEY;
    }
}
