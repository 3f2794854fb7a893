package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.DeleteSettingResponse;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.ListSettingsResponse;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.model.AdminRole;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Validates settings before they are stored, and hides their secrets from administrators. */
@Component
final class SettingAdministration {
    private static final String HIDDEN = "(hidden)";
    private static final String URL = "url";

    /** The tenants that may use a target of notifications. The default is the tenant of the caller. */
    private static final String TENANTS = "tenants";

    /** The addresses of a message broker, with commas between them. */
    private static final String SERVERS = "servers";

    /** The fields with an address to which gateways connect. */
    private static final List<String> ADDRESSES = List.of(URL, "issuer");

    /** The scheme and the host. The user, the path and the query of a webhook often contain its secret. */
    private static final Pattern ORIGIN = Pattern.compile("^(\\w+://)(?:[^/?#]*@)?([^/?#]*).*");

    private final List<StoredSettingSchema<?>> types;
    private final StoredSettingCache settings;
    private final LocalAddressFilter addresses;
    private final AdminBackendClients backends;

    SettingAdministration(
            AdminBackendClients backends,
            List<StoredSettingSchema<?>> types,
            StoredSettingCache settings,
            LocalAddressFilter addresses) {
        this.backends = backends;
        this.types = List.copyOf(types);
        this.settings = settings;
        this.addresses = addresses;
    }

    Setting put(PutSettingRequest request) {
        Setting setting = request.getSetting();
        StoredSettingSchema<?> schema = typeOf(setting)
                .orElseThrow(() -> ServiceFailure.invalid("unknown setting '" + setting.getName() + "': give one of "
                        + String.join(
                                ", ",
                                types.stream()
                                        .map(StoredSettingSchema::usage)
                                        .sorted()
                                        .toList())));
        if (setting.getFieldsMap().containsValue(HIDDEN)) {
            throw ServiceFailure.invalid("a field has the value " + HIDDEN + " of a listing: give the secret itself");
        }
        var _ = RequestArguments.read(stored(setting), schema::parse);
        ADDRESSES.stream()
                .filter(setting::containsFields)
                .map(setting::getFieldsOrThrow)
                .forEach(addresses::requirePermitted);
        if (setting.containsFields(SERVERS)) {
            Stream.of(setting.getFieldsOrThrow(SERVERS).split(",", -1))
                    .map(String::strip)
                    .forEach(addresses::requirePermitted);
        }
        Setting.Builder complete = setting.toBuilder();
        if (schema.fields().contains(TENANTS)
                && setting.getFieldsOrDefault(TENANTS, "").isBlank()) {
            complete.putFields(TENANTS, ApiCaller.current().user().tenant().name());
        }
        Setting result = backends.settings()
                .putSetting(PutSettingRequest.newBuilder()
                        .setSetting(complete)
                        .addAllSecretFields(schema.secrets())
                        .build());
        settings.invalidate();
        return withoutSecrets(result, AdminRole.SUPER_ADMIN);
    }

    DeleteSettingResponse delete(DeleteSettingRequest request) {
        DeleteSettingResponse response = backends.settings().deleteSetting(request);
        settings.invalidate();
        return response;
    }

    ListSettingsResponse list(ListSettingsRequest request) {
        AdminRole role = ApiCaller.current().adminRole();
        return ListSettingsResponse.newBuilder()
                .addAllSettings(backends.settings().listSettings(request).getSettingsList().stream()
                        .map(setting -> withoutSecrets(setting, role))
                        .toList())
                .build();
    }

    /** Also hides the fields that only a later release knows. */
    Setting withoutSecrets(Setting setting, AdminRole role) {
        Optional<StoredSettingSchema<?>> schema = typeOf(setting);
        Setting.Builder shown = setting.toBuilder();
        for (String field : setting.getFieldsMap().keySet()) {
            if (schema.filter(known ->
                            known.fields().contains(field) && !known.secrets().contains(field))
                    .isEmpty()) {
                shown.putFields(field, HIDDEN);
            } else if (field.equals(URL) && role != AdminRole.SUPER_ADMIN) {
                shown.putFields(
                        field, ORIGIN.matcher(setting.getFieldsOrThrow(field)).replaceFirst("$1$2"));
            }
        }
        return shown.build();
    }

    private Optional<StoredSettingSchema<?>> typeOf(Setting setting) {
        String name = stored(setting).type();
        return types.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    private static StoredSetting stored(Setting setting) {
        return new StoredSetting(setting.getName(), setting.getFieldsMap());
    }
}
