package dev.anvil.metadata.rpc;

import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.DeleteSettingResponse;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.ListSettingsResponse;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.admin.GatewaySettingStore;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

@GlobalComponent
final class SettingCatalogueService extends UnaryGrpcService {
    /** The audit log gets only the scheme and the host of an address, because the rest may contain a token. */
    private static final Pattern ADDRESS = Pattern.compile("^(\\w+://)(?:[^/?#]*@)?([^/?#]*).*");

    private final GatewaySettingStore settings;
    private final AuditLog audit;

    SettingCatalogueService(GatewaySettingStore settings, AuditLog audit) {
        super(SettingCatalogueGrpc.getServiceDescriptor());
        this.settings = settings;
        this.audit = audit;
    }

    Setting putSetting(PutSettingRequest request) {
        Setting setting = request.getSetting();
        String name = PostgresTextValidator.of("the name", setting.getName());
        Map<String, String> recorded = new TreeMap<>(setting.getFieldsMap());
        recorded.keySet().removeAll(request.getSecretFieldsList());
        recorded.replaceAll((_, value) -> ADDRESS.matcher(value).replaceFirst("$1$2"));
        String detail = PostgresTextValidator.of("a field", recorded.toString());
        return audit.change("setting.put", name, detail, () -> {
            settings.put(name, setting.getFieldsMap());
            return setting;
        });
    }

    DeleteSettingResponse deleteSetting(DeleteSettingRequest request) {
        String name = PostgresTextValidator.of("the name", request.getName());
        return audit.change("setting.delete", name, "deleted", () -> {
            settings.delete(name);
            return DeleteSettingResponse.getDefaultInstance();
        });
    }

    ListSettingsResponse listSettings(ListSettingsRequest request) {
        ListSettingsResponse.Builder response = ListSettingsResponse.newBuilder();
        settings.all()
                .forEach((name, fields) ->
                        response.addSettingsBuilder().setName(name).putAllFields(fields));
        return response.build();
    }
}
