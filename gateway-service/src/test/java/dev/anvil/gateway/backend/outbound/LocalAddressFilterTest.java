package dev.anvil.gateway.backend.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.tls.TrustedAuthorities;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.InMemoryDnsResolver;
import org.apache.hc.core5.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalAddressFilterTest {
    private static final String SETTING = "ANVIL_ALLOWED_LOCAL_HOSTS";

    private final LocalAddressFilter filter = LocalAddressFilter.allowing(Set.of(), SystemDefaultDnsResolver.INSTANCE);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "127.0.0.1",
                "127.9.9.9",
                "2130706433",
                "0.0.0.0",
                "169.254.169.254",
                "100.100.100.200",
                "224.0.0.1",
                "example.com@127.0.0.1",
                "[::]",
                "[::1]",
                "[fe80::1]",
                "[fd00:ec2::254]",
                "[::ffff:127.0.0.1]",
                "[::ffff:a9fe:a9fe]",
                "[::127.0.0.1]",
                "[64:ff9b::169.254.169.254]",
                "[2002:7f00:1::]"
            })
    void refusesLocalAddressesInEveryForm(String host) {
        assertThatThrownBy(() -> filter.requirePermitted("https://" + host + "/secret"))
                .hasMessageContaining(SETTING)
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> filter.requirePermitted(host + ":9000")).hasMessageContaining(SETTING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.1.2.3", "192.168.1.2", "203.0.113.7", "[fd12::1]", "[64:ff9b::203.0.113.7]"})
    void acceptsPrivateAndPublicAddresses(String host) throws UnknownHostException {
        assertThat(filter.resolve(host)).hasSize(1);
    }

    @Test
    void theOperatorAllowsHostsAsTheyAreWritten() throws UnknownHostException {
        OutboundSettings settings = new OutboundSettings(Set.of("LocalHost", "::1"));
        LocalAddressFilter allowing =
                LocalAddressFilter.allowing(settings.allowedLocalHosts(), SystemDefaultDnsResolver.INSTANCE);

        assertThat(allowing.resolve("localhost")).isNotEmpty();
        assertThat(allowing.resolve("[::1]")).isNotEmpty();
        assertThatThrownBy(() -> allowing.resolve("127.0.0.1")).hasMessageContaining(SETTING);
        assertThatThrownBy(() -> new OutboundSettings(Set.of("localhost:8080"))).hasMessageContaining(SETTING);
    }

    @Test
    void aNameThatGetsALocalAddressLaterIsRefusedOnConnecting() throws UnknownHostException {
        InMemoryDnsResolver names = new InMemoryDnsResolver();
        LocalAddressFilter changing = LocalAddressFilter.allowing(Set.of(), names);
        InetAddress remote = InetAddress.ofLiteral("203.0.113.7");
        changing.requirePermitted("http://unknown.example");
        names.add("hook.example", remote);
        changing.requirePermitted("http://hook.example");

        byte[] mappedLoopback = HexFormat.of().parseHex("00000000000000000000ffff7f000001");
        names.add("hook.example", remote, Inet6Address.getByAddress("hook.example", mappedLoopback, 0));

        try (OutboundHttpClient http =
                new OutboundHttpClient(new TrustedAuthorities("CA", ""), changing, Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> http.send(new HttpGet("http://hook.example"), HttpResponse::getCode))
                    .hasMessageContaining(SETTING);
        }
    }
}
