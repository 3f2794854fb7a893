package dev.anvil.gateway.memory;

import com.github.benmanes.caffeine.cache.Ticker;
import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.ListSettingsResponse;
import dev.anvil.admin.v1.Usage;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.metadata.v1.PutReplicationRulesResponse;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.metadata.v1.ReplicationRules;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import dev.anvil.metadata.v1.UsageCatalogueGrpc;
import dev.anvil.testkit.FakeChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Answers the calls for which the gateway uses generated stubs. It accepts all targets of replication. */
public final class MemoryMetadata {
    /** The usage of every bucket and tenant. */
    public volatile Usage usage = Usage.getDefaultInstance();

    public final Map<ByteString, ReplicationRules> replicationRules = new ConcurrentHashMap<>();
    public final FakeChannel channel = new FakeChannel()
            .on(UsageCatalogueGrpc.getGetBucketUsageMethod(), _ -> usage)
            .on(UsageCatalogueGrpc.getGetTenantUsageMethod(), _ -> usage)
            .on(
                    ReplicationCatalogueGrpc.getGetReplicationRulesMethod(),
                    request ->
                            replicationRules.getOrDefault(request.getBucketId(), ReplicationRules.getDefaultInstance()))
            .on(ReplicationCatalogueGrpc.getPutReplicationRulesMethod(), request -> {
                replicationRules.put(request.getBucketId(), request.getRules());
                return PutReplicationRulesResponse.getDefaultInstance();
            });

    public static StoredSettingCache settings(Supplier<List<StoredSetting>> stored, Ticker ticker) {
        FakeChannel catalogue = new FakeChannel().on(SettingCatalogueGrpc.getListSettingsMethod(), _ -> {
            ListSettingsResponse.Builder response = ListSettingsResponse.newBuilder();
            for (StoredSetting setting : stored.get()) {
                response.addSettingsBuilder().setName(setting.name()).putAllFields(setting.fields());
            }
            return response.build();
        });
        return new StoredSettingCache(catalogue, ticker);
    }
}
