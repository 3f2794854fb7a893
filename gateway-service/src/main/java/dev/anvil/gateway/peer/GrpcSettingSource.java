package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.setting.SettingSource;
import dev.anvil.gateway.setting.StoredSetting;
import dev.anvil.metadata.v1.ListSettingsRequest;
import dev.anvil.metadata.v1.ListSettingsResponse;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import dev.anvil.metadata.v1.SettingCatalogueGrpc.SettingCatalogueBlockingStub;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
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
        return CatalogueCallExecutor.callWithRetries(this::list).getSettingsList().stream()
                .map(setting -> new StoredSetting(setting.getName(), setting.getFieldsMap()))
                .toList();
    }

    private ListSettingsResponse list() {
        try {
            return stub.listSettings(ListSettingsRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            // A metadata service of an earlier release has no settings.
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return ListSettingsResponse.getDefaultInstance();
            }
            throw e;
        }
    }
}
