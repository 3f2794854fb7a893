package dev.anvil.hostile;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * Sends the requests of an SDK with {@code UNSIGNED-PAYLOAD} and without any checksum, so that the server cannot notice
 * if it changes their bytes. The SDK itself signs every body that it sends without TLS.
 */
record UnsignedPayloadClient(SdkHttpClient http, SigV4 credentials) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest execution) {
        SdkHttpRequest request = execution.httpRequest();
        Map<String, String> headers = new HashMap<>(
                credentials.sign(request.method().name(), request.encodedPath(), "", Map.of(), Instant.now()));
        for (String name : new String[] {"Content-Length", "Connection"}) {
            request.firstMatchingHeader(name).ifPresent(value -> headers.put(name, value));
        }
        SdkHttpRequest.Builder signed = request.toBuilder().clearHeaders();
        headers.forEach(signed::putHeader);
        return http.prepareRequest(HttpExecuteRequest.builder()
                .request(signed.build())
                .contentStreamProvider(execution.contentStreamProvider().orElse(null))
                .build());
    }

    @Override
    public void close() {
        http.close();
    }
}
