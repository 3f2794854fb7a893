package dev.anvil.gateway.peer;

import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.setting.SettingSource;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import dev.anvil.metadata.v1.SettingCatalogueGrpc.SettingCatalogueBlockingStub;
import io.grpc.Channel;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
final class GrpcSettingSource implements SettingSource {
    private final SettingCatalogueBlockingStub stub;

    GrpcSettingSource(Channel channel) {
        this.stub = SettingCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public List<StoredSetting> readAll() {
        return CatalogueCallExecutor.callWithRetries(() -> stub.listSettings(ListSettingsRequest.getDefaultInstance()))
                .getSettingsList()
                .stream()
                .map(setting -> new StoredSetting(setting.getName(), setting.getFieldsMap()))
                .toList();
    }
}
