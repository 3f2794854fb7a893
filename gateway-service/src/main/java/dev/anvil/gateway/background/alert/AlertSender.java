package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.background.finding.FindingCollector;
import dev.anvil.model.RegionName;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.FindingSource;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Serves all receivers in rounds. Findings are collected only by a gateway that has the lease of a receiver. */
@Component
public final class AlertSender implements FindingSource {
    private static final Logger LOG = LoggerFactory.getLogger(AlertSender.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Optional<AlertReceiver> ofVariables;
    private final Supplier<List<AlertReceiver>> stored;
    private final FindingCollector collector;
    private final CatalogueAvailability catalogue;
    private final AlertLeases leases;
    private final AlertTransport transport;
    private final String region;
    private final InstantSource clock;
    private final Map<AlertReceiver, AlertChannel> channels = new ConcurrentHashMap<>();
    private final Set<AlertChannel> former = ConcurrentHashMap.newKeySet();

    AlertSender(
            AlertSettings settings,
            StoredSettingCache stored,
            FindingCollector collector,
            CatalogueAvailability catalogue,
            AlertLeases leases,
            AlertTransport transport,
            RegionName region,
            InstantSource clock) {
        this.ofVariables = settings.receiver();
        this.stored = stored.of(AlertReceiver.TYPE);
        this.collector = collector;
        this.catalogue = catalogue;
        this.leases = leases;
        this.transport = transport;
        this.region = region.value();
        this.clock = clock;
        use(ofVariables.stream().toList());
    }

    @Bean
    BackgroundTask alertRounds() {
        return BackgroundTask.every(INTERVAL, "alerts", this::runRound);
    }

    @Override
    public List<Finding> findings() {
        return channels.values().stream()
                .flatMap(channel -> channel.finding().stream())
                .toList();
    }

    /**
     * Sends a test message, and returns the names of its receivers.
     *
     * @param name empty for all receivers
     * @param fields those of a receiver that is not stored yet; otherwise empty
     */
    public List<String> test(String name, Map<String, String> fields) {
        List<AlertReceiver> chosen = fields.isEmpty()
                ? receivers().stream()
                        .filter(receiver -> name.isEmpty() || receiver.name().equals(name))
                        .toList()
                : List.of(RequestArguments.read(new StoredSetting("alert/" + name, fields), AlertReceiver.TYPE::parse));
        if (chosen.isEmpty()) {
            throw ServiceFailure.invalid("there is no receiver" + (name.isEmpty() ? "" : " '" + name + "'")
                    + ": add one with `anvil alerts add`");
        }
        Set<String> failures = new ConcurrentSkipListSet<>();
        inParallel(chosen, receiver -> {
            try {
                transport.send(receiver, AlertMessage.test(region, clock.instant()));
            } catch (IOException e) {
                failures.add(receiver + " has not accepted the test: " + e.getMessage());
            }
        });
        if (!failures.isEmpty()) {
            throw new ServiceFailure(ServiceFailure.Kind.PRECONDITION, "ALERT_REFUSED", String.join("; ", failures));
        }
        return chosen.stream().map(AlertReceiver::name).toList();
    }

    private void runRound() {
        try {
            if (catalogue.problem().isEmpty()) {
                use(receivers());
                collector.synchronize();
            }
        } catch (ServiceFailure e) {
            BackgroundTask.noteFailure(e);
            LOG.debug("The catalogue does not answer, so alerts go to the known receivers: {}", e.message());
        }
        inParallel(List.copyOf(former), channel -> {
            if (channel.sayFarewell()) {
                former.remove(channel);
            }
        });
        Round round = new Round();
        inParallel(channels.values(), channel -> channel.run(round));
    }

    private List<AlertReceiver> receivers() {
        return Stream.concat(ofVariables.stream(), stored.get().stream()).toList();
    }

    private void use(List<AlertReceiver> receivers) {
        channels.forEach((receiver, channel) -> {
            if (!receivers.contains(receiver)) {
                former.add(channel);
            }
        });
        channels.keySet().retainAll(receivers);
        for (AlertReceiver receiver : receivers) {
            channels.computeIfAbsent(receiver, _ -> new AlertChannel(receiver, region, leases, transport, clock));
        }
    }

    /** The catalogue stores at most 100 settings, which limits the number of threads. */
    private static <T> void inParallel(Collection<T> items, Consumer<T> action) {
        List<CompletableFuture<Void>> results;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            results = items.stream()
                    .map(item -> CompletableFuture.runAsync(() -> action.accept(item), threads))
                    .toList();
        }
        results.forEach(CompletableFuture::join);
    }

    private final class Round implements AlertChannel.Observation {
        private final SingletonSupplier<List<Finding>> findings = SingletonSupplier.of(collector::collect);

        @Override
        public Optional<String> outage() {
            return catalogue.problem();
        }

        @Override
        public List<Finding> findings() {
            return findings.obtain();
        }

        @Override
        public List<Finding> findingsWithoutCatalogue(String reason) {
            return collector.collectWithoutCatalogue(reason);
        }
    }
}
