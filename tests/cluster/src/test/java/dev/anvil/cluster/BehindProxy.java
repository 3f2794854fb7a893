package dev.anvil.cluster;

import dev.anvil.testkit.ProxyKind;
import dev.anvil.testkit.RunningProxy;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;

/** A suite whose clients use only the address of the proxy in front of its gateways. Closing it stops the proxy. */
final class BehindProxy implements Suite {
    private final Suite suite;
    private final TestCertificate certificate;
    private final RunningProxy proxy;

    private BehindProxy(Suite suite, TestCertificate certificate, RunningProxy proxy) {
        this.suite = suite;
        this.certificate = certificate;
        this.proxy = proxy;
    }

    static BehindProxy start(ProxyKind kind, Path folder, SeparateProcesses suite, TestCertificate certificate) {
        return start(kind, folder, suite, suite.gateways(), certificate);
    }

    static BehindProxy start(
            ProxyKind kind, Path folder, Suite suite, ProxyKind.Gateways gateways, TestCertificate certificate) {
        return new BehindProxy(
                suite,
                certificate,
                RunningProxy.start(kind, folder, gateways, certificate.certificate(), certificate.key()));
    }

    int port() {
        return proxy.port();
    }

    String output() {
        return proxy.output();
    }

    TestCertificate certificate() {
        return certificate;
    }

    @Override
    public Map<String, String> env() {
        return suite.env();
    }

    @Override
    public Tool.Outcome anvil(String... arguments) {
        return suite.anvil(arguments);
    }

    @Override
    public URI s3Endpoint() {
        return proxy.endpoint();
    }

    @Override
    public URI apiEndpoint() {
        return s3Endpoint();
    }

    @Override
    public S3Client client(URI endpoint, Keys keys, String region) {
        return client(DefaultRetryStrategy.standardStrategyBuilder().build());
    }

    /** Returns a client that does not retry, so that every failure is visible. */
    S3Client clientWithoutRetries() {
        return client(DefaultRetryStrategy.doNotRetry());
    }

    private S3Client client(RetryStrategy retries) {
        return S3Client.builder()
                .endpointOverride(s3Endpoint())
                .region(Region.of(region()))
                .credentialsProvider(keys().provider())
                .overrideConfiguration(o -> o.retryStrategy(retries))
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .socketTimeout(Duration.ofMinutes(1))
                        .tlsTrustManagersProvider(() -> certificate.trust().toArray(TrustManager[]::new)))
                .forcePathStyle(true)
                .build();
    }

    @Override
    public void close() {
        proxy.close();
    }
}
