package dev.anvil.gateway.backend.setting;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.ListSettingsResponse;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import dev.anvil.metadata.v1.SettingCatalogueGrpc.SettingCatalogueBlockingStub;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * The stored settings, read when they are needed and at most once a second, because requests without credentials need
 * them too. While the catalogue is not available, the last known ones are used.
 */
@Component
public final class StoredSettingCache {
    static final Duration MAX_AGE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(StoredSettingCache.class);
    private static final String ALL = "all";

    private final SettingCatalogueBlockingStub source;
    private final LoadingCache<String, List<StoredSetting>> cache;
    private volatile @Nullable List<StoredSetting> lastKnown;
    private volatile boolean reading;

    public StoredSettingCache(Channel metadata, Ticker ticker) {
        this.source = SettingCatalogueGrpc.newBlockingStub(metadata);
        this.cache =
                Caffeine.newBuilder().expireAfterWrite(MAX_AGE).ticker(ticker).build(_ -> read());
    }

    /** Only one caller waits for the catalogue, which may hang. The others use the last known settings meanwhile. */
    private List<StoredSetting> current() {
        List<StoredSetting> known = lastKnown;
        return reading && known != null ? known : cache.get(ALL);
    }

    private List<StoredSetting> read() {
        reading = true;
        try {
            ListSettingsResponse stored =
                    callWithRetries(() -> source.listSettings(ListSettingsRequest.getDefaultInstance()));
            List<StoredSetting> current = stored.getSettingsList().stream()
                    .map(setting -> new StoredSetting(setting.getName(), setting.getFieldsMap()))
                    .toList();
            lastKnown = current;
            return current;
        } catch (ServiceFailure e) {
            List<StoredSetting> known = lastKnown;
            if (known == null || e.kind() != ServiceFailure.Kind.UNAVAILABLE) {
                throw e;
            }
            return known;
        } finally {
            reading = false;
        }
    }

    /** Makes a change through this gateway visible at once. */
    public void invalidate() {
        cache.invalidate(ALL);
    }

    /** Returns a view of the settings of a type. They are parsed again only after a change of one of them. */
    public <T> Supplier<List<T>> of(StoredSettingSchema<T> schema) {
        return new Parsed<>(schema);
    }

    private final class Parsed<T> implements Supplier<List<T>> {
        private final StoredSettingSchema<T> schema;
        private List<StoredSetting> stored = List.of();
        private List<T> parsed = List.of();

        Parsed(StoredSettingSchema<T> schema) {
            this.schema = schema;
        }

        @Override
        public List<T> get() {
            return parse(current().stream()
                    .filter(setting -> setting.type().equals(schema.name()))
                    .toList());
        }

        private synchronized List<T> parse(List<StoredSetting> current) {
            if (!current.equals(stored)) {
                List<T> valid = new ArrayList<>();
                for (StoredSetting setting : current) {
                    try {
                        valid.add(schema.parse(setting));
                    } catch (IllegalArgumentException e) {
                        // A later release may have stored it, with a field that restricts its use.
                        LOG.warn("A stored setting is ignored: {}: {}", setting, e.getMessage());
                    }
                }
                stored = current;
                parsed = List.copyOf(valid);
            }
            return parsed;
        }
    }
}
