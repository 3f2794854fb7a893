package dev.anvil.metadata.rpc;

import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.setting.Settings;
import dev.anvil.metadata.v1.DeleteSettingRequest;
import dev.anvil.metadata.v1.DeleteSettingResponse;
import dev.anvil.metadata.v1.ListSettingsRequest;
import dev.anvil.metadata.v1.ListSettingsResponse;
import dev.anvil.metadata.v1.PutSettingRequest;
import dev.anvil.metadata.v1.Setting;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;

@Component
@ConditionalOnGlobalDatabase
final class SettingCatalogueService extends SettingCatalogueGrpc.SettingCatalogueImplBase {
    /** The audit log gets only the scheme and the host of an address, because the rest may contain a token. */
    private static final Pattern ADDRESS = Pattern.compile("^(\\w+://)(?:[^/?#]*@)?([^/?#]*).*");

    private final Settings settings;
    private final AuditLog audit;

    SettingCatalogueService(Settings settings, AuditLog audit) {
        this.settings = settings;
        this.audit = audit;
    }

    @Override
    public void putSetting(PutSettingRequest request, StreamObserver<Setting> observer) {
        Setting setting = request.getSetting();
        String name = PostgresTextValidator.of("the name", setting.getName());
        Map<String, String> recorded = new TreeMap<>(setting.getFieldsMap());
        recorded.keySet().removeAll(request.getSecretFieldsList());
        recorded.replaceAll((_, value) -> ADDRESS.matcher(value).replaceFirst("$1$2"));
        String detail = PostgresTextValidator.of("a field", recorded.toString());
        UnaryResponseSender.send(observer, audit.change("setting.put", name, detail, () -> {
            settings.put(name, setting.getFieldsMap());
            return setting;
        }));
    }

    @Override
    public void deleteSetting(DeleteSettingRequest request, StreamObserver<DeleteSettingResponse> observer) {
        String name = PostgresTextValidator.of("the name", request.getName());
        UnaryResponseSender.send(observer, audit.change("setting.delete", name, "deleted", () -> {
            settings.delete(name);
            return DeleteSettingResponse.getDefaultInstance();
        }));
    }

    @Override
    public void listSettings(ListSettingsRequest request, StreamObserver<ListSettingsResponse> observer) {
        ListSettingsResponse.Builder response = ListSettingsResponse.newBuilder();
        settings.all()
                .forEach((name, fields) ->
                        response.addSettingsBuilder().setName(name).putAllFields(fields));
        UnaryResponseSender.send(observer, response.build());
    }
}
