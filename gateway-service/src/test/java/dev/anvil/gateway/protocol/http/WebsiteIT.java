package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.protocol.http.RawClient.Response;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Requests to the host names of websites. */
@RunsIn(Level.CI)
class WebsiteIT {
    private static final String KEY = "ANVILSITEACCESSKEY00";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    private static TestGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = TestGateway.start();
        Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
        Map<String, String> settings = new HashMap<>(publicSite("shop"));
        settings.put(
                BucketSetting.CORS.documentName(),
                "<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod>"
                        + "</CORSRule></CORSConfiguration>");
        gateway.store().addBucket("shop", user.tenant().id(), settings);
        gateway.store().addBucket("private", user.tenant().id());
        put("/shop/index.html", "welcome");
        put("/private/index.html", "secret");
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /** Returns the settings of a bucket with a website and objects that everyone can read. */
    static Map<String, String> publicSite(String bucket) {
        return BucketSetting.byName(Map.of(
                BucketSetting.WEBSITE,
                "<WebsiteConfiguration><IndexDocument><Suffix>index.html</Suffix></IndexDocument>"
                        + "</WebsiteConfiguration>",
                BucketSetting.POLICY,
                "{\"Statement\": {\"Effect\": \"Allow\", \"Principal\": \"*\", \"Action\": \"s3:GetObject\","
                        + " \"Resource\": \"arn:aws:s3:::" + bucket + "/*\"}}"));
    }

    @Test
    void ignoresSignaturesAndParameters() throws IOException {
        assertThat(send("GET", "/", "shop", "").body()).isEqualTo("welcome");
        assertThat(send("GET", "/?acl", "shop", "").body()).isEqualTo("welcome");
        assertThat(send("GET", "/index.html?versionId=1&X-Amz-Signature=x", "shop", "")
                        .body())
                .isEqualTo("welcome");
        String headers = "Authorization: AWS4-HMAC-SHA256 Credential=x\r\nx-amz-expected-bucket-owner: x\r\n";
        assertThat(send("GET", "/", "shop", headers).body()).isEqualTo("welcome");
    }

    @Test
    void errorsAreHtmlPages() throws IOException {
        Response missing = send("GET", "/%3Cb%3E", "shop", "");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.header("Content-Type")).startsWith("text/html");
        assertThat(missing.body()).contains("<li>Key: &lt;b&gt;</li>");
        Response head = send("HEAD", "/missing", "shop", "");
        assertThat(head.status()).isEqualTo(404);
        assertThat(head.header("x-amz-error-code")).isEqualTo("NoSuchKey");
        assertThat(send("GET", "/", "private", "").body()).contains("<li>Code: NoSuchWebsiteConfiguration</li>");
        assertThat(send("GET", "/shop/index.html", "nothing", "").body()).contains("<li>Code: NoSuchBucket</li>");
    }

    @Test
    void refusesOtherMethods() throws IOException {
        Response refused = send("PUT", "/index.html", "shop", "Content-Length: 0\r\n");
        assertThat(refused.status()).isEqualTo(405);
        assertThat(refused.header("Allow")).isEqualTo("GET, HEAD");
    }

    @Test
    void responsesHaveCorsHeaders() throws IOException {
        String origin = "Origin: https://example.com\r\n";
        assertThat(send("GET", "/", "shop", origin).header("Access-Control-Allow-Origin"))
                .isEqualTo("*");
        Response preflight = send("OPTIONS", "/", "shop", origin + "Access-Control-Request-Method: GET\r\n");
        assertThat(preflight.status()).isEqualTo(200);
        assertThat(preflight.header("Access-Control-Allow-Methods")).isEqualTo("GET");
    }

    private static Response send(String method, String path, String bucket, String headers) throws IOException {
        try (RawClient client = new RawClient(gateway.s3Port())) {
            return client.exchange(method + " " + path + " HTTP/1.1\r\nHost: " + bucket + "."
                    + TestGateway.WEBSITE_DOMAIN + "\r\n" + headers + "\r\n");
        }
    }

    private static void put(String path, String text) throws IOException {
        try (RawClient client = new RawClient(gateway.s3Port())) {
            String length = "Content-Length: " + text.length() + "\r\n";
            Response stored = client.exchange(RawClient.signed("PUT", "localhost", path, KEY, SECRET, length) + text);
            assertThat(stored.status()).isEqualTo(200);
        }
    }
}
