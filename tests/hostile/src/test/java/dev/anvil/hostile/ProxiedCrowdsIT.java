package dev.anvil.hostile;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.ProxyKind;
import dev.anvil.testkit.RunningProxy;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Crowds behind a proxy. Caddy with one port sends all their requests by HTTP/2. */
@RunsIn(Level.CROWDS)
@ParameterizedClass
@EnumSource(names = {"NGINX", "CADDY", "CADDY_ONE_PORT"})
@SuppressWarnings("NullAway.Init") // The proxy is started before each kind.
class ProxiedCrowdsIT extends Crowds {
    private static RunningProxy proxy;

    @Parameter
    ProxyKind kind = ProxyKind.NGINX;

    @BeforeParameterizedClassInvocation
    static void start(ProxyKind kind, @TempDir Path folder) throws Exception {
        Path data = folder.resolve("data");
        proxy = SuiteCertificate.startProxy(kind, data, up(data, Map.of("ANVIL_TRUSTED_PROXIES", "127.0.0.1")));
        prepare(proxy.endpoint(), kind.name());
    }

    /** A proxy takes megabytes of each download, so some of them keep their permits, or are complete. */
    @Override
    long servedDownloads() throws IOException {
        return parked()
                + WatchersIT.metric(up, "anvil_s3_requests_active")
                + WatchersIT.metric(up, "anvil_s3_requests_waiting")
                + WatchersIT.metric(up, "anvil_s3_requests_seconds_count{code=\"-\",operation=\"GetObject\"");
    }

    /** The sockets of the proxy use up the memory that Linux has for TCP, which slows every connection down. */
    @Override
    Duration limitBesideACrowd() {
        return Duration.ofMillis(100);
    }

    /** By HTTP/2, each upload is also charged for its window of 256 KiB. */
    @Override
    int slowUploads() {
        return kind == ProxyKind.CADDY_ONE_PORT ? 600 : super.slowUploads();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        proxy.close();
        up.close();
    }
}
