package dev.anvil.console.peer;

import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.net.URI;
import javax.net.ssl.TrustManager;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The addresses of the gateways. Set as ANVIL_CONSOLE_S3_ENDPOINT, ANVIL_CONSOLE_API_ENDPOINT,
 * ANVIL_PUBLIC_URL, ANVIL_CONSOLE_GRAFANA, REGION and ANVIL_CONSOLE_CA.
 *
 * @param publicS3Endpoint the address of S3 in shared links and commands; the S3 endpoint if empty
 * @param grafana the address of a Grafana that shows the gateways' metrics; empty if there is none
 * @param ca a PEM file with further authorities for the gateways' certificates, or empty
 */
@ConfigurationProperties("anvil.console")
public record GatewaySettings(
        @DefaultValue("http://127.0.0.1:9000") String s3Endpoint,
        @DefaultValue("http://127.0.0.1:50051") String apiEndpoint,
        @DefaultValue("") String publicS3Endpoint,
        @DefaultValue("") String grafana,
        @DefaultValue("us-east-1") String region,
        @DefaultValue("") String ca) {
    public GatewaySettings {
        publicS3Endpoint = publicS3Endpoint.isEmpty() ? s3Endpoint : publicS3Endpoint;
        requireUrl("ANVIL_CONSOLE_S3_ENDPOINT", s3Endpoint);
        requireUrl("ANVIL_CONSOLE_API_ENDPOINT", apiEndpoint);
        requireUrl("ANVIL_PUBLIC_URL", publicS3Endpoint);
        if (!grafana.isEmpty()) {
            requireUrl("ANVIL_CONSOLE_GRAFANA", grafana);
        }
    }

    TrustManager[] trustManagers() {
        return new TrustedAuthorities("ANVIL_CONSOLE_CA", ca).trustManagers();
    }

    URI api() {
        return URI.create(apiEndpoint);
    }

    private static void requireUrl(String variable, String text) {
        try {
            URI url = URI.create(text);
            if (url.getHost() != null && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))) {
                return;
            }
        } catch (IllegalArgumentException _) {
            throw invalid(variable, text);
        }
        throw invalid(variable, text);
    }

    private static InvalidSettingException invalid(String variable, String text) {
        return new InvalidSettingException(variable, "'" + text + "'", "give a URL, for example http://gateway:9000");
    }
}
