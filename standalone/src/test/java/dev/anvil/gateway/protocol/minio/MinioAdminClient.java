package dev.anvil.gateway.protocol.minio;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Signs and encrypts like {@code mc admin}. */
public final class MinioAdminClient {
    private final PayloadCipher cipher = new PayloadCipher(new SecureRandom(), Duration.ofMinutes(1));
    private final String endpoint;
    private final String accessKey;
    private final String secret;

    public MinioAdminClient(String endpoint, String accessKey, String secret) {
        this.endpoint = endpoint;
        this.accessKey = accessKey;
        this.secret = secret;
    }

    /** Sends the text as it is, and returns the status and the body. */
    public String send(SdkHttpMethod method, String operation, String body) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = send(method, operation, body.getBytes(StandardCharsets.UTF_8));
        return response.statusCode() + new String(response.body(), StandardCharsets.UTF_8);
    }

    /** Encrypts the text, and returns the status and the body. */
    public String sendEncrypted(SdkHttpMethod method, String operation, String body)
            throws IOException, InterruptedException {
        HttpResponse<byte[]> response =
                send(method, operation, cipher.encrypt(secret, body.getBytes(StandardCharsets.UTF_8)));
        return response.statusCode() + new String(response.body(), StandardCharsets.UTF_8);
    }

    /** Returns the decrypted body of a successful response. */
    public String getEncrypted(String operation) throws IOException, InterruptedException {
        return new String(
                cipher.decrypt(
                        secret, send(SdkHttpMethod.GET, operation, new byte[0]).body()),
                StandardCharsets.UTF_8);
    }

    private HttpResponse<byte[]> send(SdkHttpMethod method, String operation, byte[] body)
            throws IOException, InterruptedException {
        URI uri = URI.create(endpoint + "/minio/admin/v3/" + operation);
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(sign -> sign.identity(AwsCredentialsIdentity.create(accessKey, secret))
                        .request(
                                SdkHttpRequest.builder().method(method).uri(uri).build())
                        .payload(ContentStreamProvider.fromByteArray(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, ""))
                .request();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(method.name(), HttpRequest.BodyPublishers.ofByteArray(body));
        signed.forEachHeader((name, values) -> {
            if (!name.equalsIgnoreCase("Host")) {
                request.header(name, values.getFirst());
            }
        });
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        }
    }
}
