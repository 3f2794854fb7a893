package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.DeleteSettingResponse;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.ListSettingsResponse;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.admin.GatewaySettingStore;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.v1.SettingCatalogueGrpc.SettingCatalogueImplBase;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class SettingCatalogueService extends SettingCatalogueImplBase {
    /** The audit log gets only the scheme and the host of an address, because the rest may contain a token. */
    private static final Pattern ADDRESS = Pattern.compile("^(\\w+://)(?:[^/?#]*@)?([^/?#]*).*");

    private final GatewaySettingStore settings;
    private final AuditLog audit;

    SettingCatalogueService(GatewaySettingStore settings, AuditLog audit) {
        this.settings = settings;
        this.audit = audit;
    }

    @Override
    public void putSetting(PutSettingRequest request, StreamObserver<Setting> observer) {
        respond(observer, () -> {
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
        });
    }

    @Override
    public void deleteSetting(DeleteSettingRequest request, StreamObserver<DeleteSettingResponse> observer) {
        respond(observer, () -> {
            String name = PostgresTextValidator.of("the name", request.getName());
            return audit.change("setting.delete", name, "deleted", () -> {
                settings.delete(name);
                return DeleteSettingResponse.getDefaultInstance();
            });
        });
    }

    @Override
    public void listSettings(ListSettingsRequest request, StreamObserver<ListSettingsResponse> observer) {
        respond(observer, () -> {
            ListSettingsResponse.Builder response = ListSettingsResponse.newBuilder();
            settings.all()
                    .forEach((name, fields) ->
                            response.addSettingsBuilder().setName(name).putAllFields(fields));
            return response.build();
        });
    }
}
