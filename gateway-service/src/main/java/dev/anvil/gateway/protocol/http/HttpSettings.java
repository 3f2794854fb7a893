package dev.anvil.gateway.protocol.http;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.gateway.protocol.http.server.ListenAddresses;
import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.http.TrustedProxies;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.RegionSettingParser;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Settings of the gateway's ports and limits. Set as HTTP_BIND_ADDR, API_LISTEN_ADDR, REGION, ANVIL_S3_DOMAIN,
 * ANVIL_WEBSITE_DOMAIN, ANVIL_MAX_REQUESTS, ANVIL_MAX_CONNECTIONS, ANVIL_USER_REQUESTS_PER_SECOND,
 * ANVIL_CLIENT_SILENCE, ANVIL_CLIENT_MIN_RATE, ANVIL_SIGV2 and ANVIL_TRUSTED_PROXIES.
 */
@ConfigurationProperties("anvil")
record HttpSettings(
        @Name("gateway.s3-address") @DefaultValue("0.0.0.0:9000")
        String s3Address,

        @Name("gateway.api-address") @DefaultValue("0.0.0.0:50051")
        String apiAddress,

        @DefaultValue("") String adminBindAddr,
        @DefaultValue("localhost") String s3Domain,
        @DefaultValue("") String websiteDomain,
        @Name("own-region") @DefaultValue("") String region,
        @DefaultValue("0") int maxRequests,
        @DefaultValue("0") int maxConnections,
        @DefaultValue("0") int userRequestsPerSecond,
        @DefaultValue("60s") Duration clientSilence,
        @DefaultValue("1000") int clientMinRate,
        @DefaultValue("true") boolean sigV2,
        @DefaultValue List<String> trustedProxies) {
    private static final Duration MIN_CLIENT_SILENCE = Duration.ofSeconds(1);
    private static final Duration MAX_CLIENT_SILENCE = Duration.ofMinutes(10);

    HttpSettings {
        trustedProxies = new TrustedProxies(trustedProxies).ranges();
        s3Domain = s3Domain.strip().toLowerCase(Locale.ROOT);
        websiteDomain = websiteDomain.strip().toLowerCase(Locale.ROOT);
        throwIf(
                !websiteDomain.isEmpty() && ("." + s3Domain).endsWith("." + websiteDomain),
                "ANVIL_WEBSITE_DOMAIN",
                websiteDomain,
                "give a domain that does not contain ANVIL_S3_DOMAIN, which is '" + s3Domain + "'");
        throwIf(
                clientSilence.compareTo(MIN_CLIENT_SILENCE) < 0 || clientSilence.compareTo(MAX_CLIENT_SILENCE) > 0,
                "ANVIL_CLIENT_SILENCE",
                clientSilence,
                "give a duration from " + MIN_CLIENT_SILENCE.toSeconds() + "s to " + MAX_CLIENT_SILENCE.toMinutes()
                        + "m");
        throwIf(
                maxConnections < 0,
                "ANVIL_MAX_CONNECTIONS",
                maxConnections,
                "give the maximum number of open connections, or 0 to derive it from the memory");
        throwIf(
                clientMinRate < 0,
                "ANVIL_CLIENT_MIN_RATE",
                clientMinRate,
                "give the minimum average rate of a client in bytes per second, or 0 for no limit");
        throwIf(
                userRequestsPerSecond < 0,
                "ANVIL_USER_REQUESTS_PER_SECOND",
                userRequestsPerSecond,
                "give the maximum number of requests per second and user, or 0 for no limit");
        throwIf(
                maxRequests < 0,
                "ANVIL_MAX_REQUESTS",
                maxRequests,
                "give the maximum number of concurrent requests, or 0 to derive it from the heap");
    }

    MinRate minRate() {
        return new MinRate(clientMinRate, clientSilence);
    }

    HostPort s3Listen() {
        return HostPort.parse("HTTP_BIND_ADDR", s3Address);
    }

    ListenAddresses listenAddresses() {
        HostPort api = HostPort.parse("API_LISTEN_ADDR", apiAddress);
        Optional<HostPort> admin = Optional.of(adminBindAddr)
                .filter(text -> !text.isBlank())
                .map(text -> HostPort.parse("ANVIL_ADMIN_BIND_ADDR", text));
        admin.ifPresent(address -> throwIf(
                List.of(0, api.port(), s3Listen().port()).contains(address.port()),
                "ANVIL_ADMIN_BIND_ADDR",
                address,
                "give a port of its own, for example 127.0.0.1:50052"));
        return new ListenAddresses(resolve(s3Listen()), api.toString(), admin);
    }

    private static InetSocketAddress resolve(HostPort listen) {
        try {
            return new InetSocketAddress(InetAddress.getByName(listen.host()), listen.port());
        } catch (UnknownHostException _) {
            throw new InvalidSettingException(
                    "HTTP_BIND_ADDR", "'" + listen + "'", "give an address of this machine, for example 0.0.0.0:9000");
        }
    }

    RegionName regionName() {
        return RegionSettingParser.parse(region);
    }
}
