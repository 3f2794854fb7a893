package dev.anvil.gateway.protocol.http;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.protocol.http.server.ClientConnectionSettings;
import dev.anvil.gateway.protocol.http.server.ListenAddresses;
import dev.anvil.gateway.protocol.region.ForwardedRequestLimit;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.gateway.security.admission.LoadRefusals;
import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.gateway.security.admission.UserRateLimiter;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.tls.PublicTlsBundleName;
import dev.anvil.signature.AnyRegionSetting;
import dev.anvil.signature.Authenticator;
import dev.anvil.signature.SigV2Setting;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(HttpSettings.class)
class HttpConfiguration {
    private static final Duration ADMISSION_TIMEOUT = Duration.ofSeconds(10);

    @Bean
    RegionName region(HttpSettings settings) {
        return settings.regionName();
    }

    @Bean
    ListenAddresses listenAddresses(HttpSettings settings) {
        return settings.listenAddresses();
    }

    @Bean
    ConcurrencyLimits concurrencyLimits(HttpSettings settings, SslBundles bundles, MemoryBudget memory) {
        long maxFiles = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                        && system.getMaxFileDescriptorCount() > 0
                ? system.getMaxFileDescriptorCount()
                : Integer.MAX_VALUE;
        return ConcurrencyLimits.of(
                memory,
                bundles.getBundleNames().contains(PublicTlsBundleName.BUNDLE),
                maxFiles,
                settings.maxRequests(),
                settings.maxConnections());
    }

    @Bean
    ClientMemory clientMemory(ConcurrencyLimits limits, MemoryBudget budget) {
        ClientMemory memory = new ClientMemory(limits.bytes(), limits.minRequests(), limits.requests());
        budget.open("requests", MemoryArea.HEAP, memory.totalBytes()).countOutside(memory::usedBytes);
        return memory;
    }

    @Bean
    BodyBufferPool bodyBufferPool(MemoryBudget memory) {
        long maxBytes = memory.share(MemoryArea.HEAP, 8);
        BodyBufferPool pool = new BodyBufferPool(maxBytes);
        var _ = memory.openBorrowing("idle-body-buffers", maxBytes, pool::keptBytes, pool::limitTo);
        return pool;
    }

    @Bean
    BackgroundTask idleBufferLimit(MemoryBudget memory) {
        return BackgroundTask.every(Duration.ofSeconds(1), "idle-buffers", memory::limitBorrowers);
    }

    @Bean
    ClientConnectionSettings clientConnectionSettings(HttpSettings settings, ConcurrencyLimits limits) {
        return new ClientConnectionSettings(
                settings.clientSilence(),
                limits.connections(),
                limits.connectionBytes(),
                limits.http2Connections(),
                new MinRate(Math.max(1, settings.clientMinRate()), settings.clientSilence()));
    }

    @Bean
    SigV2Setting sigV2Setting(HttpSettings settings) {
        return new SigV2Setting(settings.sigV2());
    }

    /**
     * The name decides, and not whether a variable was set: deployments, {@code anvil.env} and invitations pass the
     * default on like any other name, and all gateways must agree.
     */
    @Bean
    AnyRegionSetting anyRegionSetting(RegionName region, RegionDirectory regions) {
        return () -> region.equals(RegionName.DEFAULT) && !regions.hasSeveralRegions();
    }

    @Bean
    Authenticator<Caller.User> authenticator(
            AccessKeyResolver keys,
            RegionName region,
            AnyRegionSetting anyRegion,
            SigV2Setting sigV2,
            InstantSource clock) {
        return new Authenticator<>(keys, region, anyRegion, sigV2, clock);
    }

    @Bean
    ForwardedRequestLimit forwardLimit(ConcurrencyLimits limits) {
        return ForwardedRequestLimit.ofAll(limits.requests());
    }

    @Bean
    UserRateLimiter userRateLimiter(HttpSettings settings) {
        return new UserRateLimiter(settings.userRequestsPerSecond(), System::nanoTime);
    }

    @Bean
    ClientAddressResolver clientAddresses(HttpSettings settings) {
        return new ClientAddressResolver(settings.trustedProxies());
    }

    @Bean
    Admission requestAdmission(
            HttpSettings settings, ConcurrencyLimits limits, ClientMemory memory, MeterRegistry meters) {
        Admission admission =
                new Admission(memory, limits.connections(), ADMISSION_TIMEOUT, settings.minRate(), System::nanoTime);
        Gauge.builder("anvil.s3.requests.parked", admission, Admission::parked).register(meters);
        Gauge.builder("anvil.s3.requests.active", admission, Admission::permitsInUse)
                .register(meters);
        Gauge.builder("anvil.s3.requests.waiting", admission, Admission::waiting)
                .register(meters);
        Gauge.builder("anvil.s3.requests.limit", admission, Admission::limit).register(meters);
        return admission;
    }

    @Bean
    ListingLimiter listingLimiter() {
        return ListingLimiter.forProcessors(Runtime.getRuntime().availableProcessors(), ADMISSION_TIMEOUT);
    }

    @Bean
    LoadRefusals loadRefusals(InstantSource clock) {
        return new LoadRefusals(clock);
    }

    @Bean
    WatcherLimits watcherLimits(ConcurrencyLimits limits, ClientMemory memory, MeterRegistry meters) {
        WatcherLimits watchers = new WatcherLimits(memory, limits.connections() / 2, limits.http2Connections() / 2);
        Gauge.builder("anvil.feed.watchers", watchers, WatcherLimits::watchers).register(meters);
        return watchers;
    }

    @Bean
    ReadinessCondition requestAdmissionReadiness(Admission admission) {
        return admission::problem;
    }

    @Bean
    ReadinessCondition membershipReadiness(ObjectProvider<MembershipLink> links) {
        return () -> links.stream()
                .filter(link -> link.current() == ClusterView.EMPTY)
                .findFirst()
                .map(link -> "no view of the cluster: "
                        + link.problem().orElse("the membership service has not sent one yet"));
    }

    @Bean
    ReadinessCondition applicationReadiness(ApplicationAvailability availability) {
        return () -> availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC
                ? Optional.empty()
                : Optional.of("this gateway is starting or stopping");
    }

    /**
     * {@code gateway.yml} refers to this indicator by name, so that the management port reports the same as
     * {@code GET /ready}.
     */
    @Bean
    HealthIndicator gatewayHealthIndicator(ObjectProvider<ReadinessCondition> checks) {
        return () -> {
            List<String> reasons = checks.orderedStream()
                    .map(ReadinessCondition::problem)
                    .flatMap(Optional::stream)
                    .toList();
            return reasons.isEmpty()
                    ? Health.up().build()
                    : Health.outOfService().withDetail("reasons", reasons).build();
        };
    }

    @Bean
    TargetResolver bucketAddressing(HttpSettings settings) {
        return new TargetResolver(settings.s3Domain());
    }

    @Bean
    BooleanSupplier stopping(ApplicationAvailability availability) {
        return () -> availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC;
    }
}
