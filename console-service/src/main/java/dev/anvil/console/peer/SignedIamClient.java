package dev.anvil.console.peer;

import dev.anvil.client.XmlResponseElement;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;

/** Sends signed requests to IAM, which has the address of S3. */
final class SignedIamClient implements IamClient {
    private static final AwsV4HttpSigner SIGNER = AwsV4HttpSigner.create();
    private static final int MAX_BYTES = 8 << 20;

    private final SdkHttpClient httpClient;
    private final GatewaySettings gatewaySettings;
    private final AwsCredentials credentials;

    SignedIamClient(SdkHttpClient httpClient, GatewaySettings gatewaySettings, AwsCredentials credentials) {
        this.httpClient = httpClient;
        this.gatewaySettings = gatewaySettings;
        this.credentials = credentials;
    }

    @Override
    public XmlResponseElement call(String action, Map<String, String> parameters) {
        return call("iam", action, parameters);
    }

    @Override
    public String accountId() {
        return call("sts", "GetCallerIdentity", Map.of()).text("Account");
    }

    private XmlResponseElement call(String service, String action, Map<String, String> parameters) {
        Map<String, String> all = new HashMap<>(parameters);
        all.put("Action", action);
        String form = all.entrySet().stream()
                .map(pair -> encode(pair.getKey()) + "=" + encode(pair.getValue()))
                .collect(Collectors.joining("&"));
        try {
            HttpExecuteResponse response =
                    httpClient.prepareRequest(sign(service, form)).call();
            XmlResponseElement document = XmlResponseElement.parse(read(response));
            if (!response.httpResponse().isSuccessful()) {
                throw toException(response.httpResponse().statusCode(), document.child("Error"));
            }
            return document.child(action + "Result");
        } catch (IOException e) {
            throw SdkClientException.create("IAM does not answer", e);
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private HttpExecuteRequest sign(String service, String form) {
        SignedRequest signed = SIGNER.sign(sign -> sign.identity(credentials)
                .request(SdkHttpRequest.builder()
                        .method(SdkHttpMethod.POST)
                        .uri(URI.create(gatewaySettings.s3Endpoint()).resolve("/"))
                        .putHeader("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
                        .putHeader("Content-Length", Integer.toString(form.length()))
                        .build())
                .payload(ContentStreamProvider.fromUtf8String(form))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service)
                .putProperty(AwsV4HttpSigner.REGION_NAME, gatewaySettings.region()));
        return HttpExecuteRequest.builder()
                .request(signed.request())
                .contentStreamProvider(signed.payload().orElseThrow())
                .build();
    }

    private static byte[] read(HttpExecuteResponse response) throws IOException {
        try (InputStream body = response.responseBody().orElseThrow(() -> new IOException("the response is empty"))) {
            byte[] bytes = body.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("the response has more than " + MAX_BYTES + " bytes");
            }
            return bytes;
        }
    }

    private static RuntimeException toException(int status, XmlResponseElement error) {
        return AwsServiceException.builder()
                .statusCode(status)
                .awsErrorDetails(AwsErrorDetails.builder()
                        .errorCode(error.text("Code"))
                        .errorMessage(error.text("Message"))
                        .build())
                .build();
    }
}
