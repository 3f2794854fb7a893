package dev.anvil.cli.connection;

import java.net.URI;
import javax.net.ssl.SSLContext;

/**
 * What a client of S3 needs.
 *
 * @param sessionToken that of temporary credentials, or empty
 */
public record S3EndpointAndCredentials(
        URI endpoint, String region, String accessKey, String secretKey, String sessionToken, SSLContext tls) {
    /** Contains no secret. */
    @Override
    public String toString() {
        return endpoint + " as " + accessKey;
    }
}
