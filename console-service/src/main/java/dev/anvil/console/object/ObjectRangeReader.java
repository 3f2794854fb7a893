package dev.anvil.console.object;

import dev.anvil.console.preview.ByteRangeReader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Reads parts of an object that is not empty.
 *
 * @param version null for the newest one
 */
record ObjectRangeReader(
        S3Client client,
        String bucket,
        String key,
        @Nullable String version) implements ByteRangeReader {
    @Override
    public byte[] read(long start, int length) throws IOException {
        try (ResponseInputStream<GetObjectResponse> content = client.getObject(request -> request.bucket(bucket)
                .key(key)
                .versionId(version)
                .range("bytes=" + start + "-" + (start + length - 1)))) {
            return content.readNBytes(length);
        }
    }
}
