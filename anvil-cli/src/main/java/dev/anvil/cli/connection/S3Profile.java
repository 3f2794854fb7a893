package dev.anvil.cli.connection;

import dev.anvil.client.CaFile;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/**
 * What a client of S3 needs.
 *
 * @param sessionToken that of temporary credentials, or empty
 */
public record S3Profile(
        URI endpoint,
        String region,
        String accessKey,
        String secretKey,
        String sessionToken,
        @Nullable CaFile caFile) {
    public AwsCredentials credentials() {
        return sessionToken.isEmpty()
                ? AwsBasicCredentials.create(accessKey, secretKey)
                : AwsSessionCredentials.create(accessKey, secretKey, sessionToken);
    }

    /** Contains no secret. */
    @Override
    public String toString() {
        return endpoint + " as " + accessKey;
    }
}
