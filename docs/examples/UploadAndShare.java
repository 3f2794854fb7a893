// Uploads an object, and prints a link with which it can be downloaded for an hour without an access key.

import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

void main() {
    // The SDK reads the access key from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
    URI endpoint = URI.create(System.getenv("ANVIL_S3_ENDPOINT"));
    var pathStyle = S3Configuration.builder().pathStyleAccessEnabled(true).build();
    String bucket = "example-share";

    try (S3Client s3 = S3Client.builder()
            .endpointOverride(endpoint)
            .region(Region.US_EAST_1)
            .serviceConfiguration(pathStyle)
            .build()) {
        s3.createBucket(create -> create.bucket(bucket));
        s3.putObject(put -> put.bucket(bucket).key("hello.txt"), RequestBody.fromString("Hello from Java"));
    }

    try (S3Presigner presigner = S3Presigner.builder()
            .endpointOverride(endpoint)
            .region(Region.US_EAST_1)
            .serviceConfiguration(pathStyle)
            .build()) {
        var link = presigner.presignGetObject(presign -> presign.signatureDuration(Duration.ofHours(1))
                .getObjectRequest(get -> get.bucket(bucket).key("hello.txt")));
        IO.println(link.url());
    }
}
