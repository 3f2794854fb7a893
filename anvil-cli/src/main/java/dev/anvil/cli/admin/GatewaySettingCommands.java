package dev.anvil.cli.admin;

import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.cli.output.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the settings that all gateways share. */
@Command(
        name = "settings",
        description = "Manage the targets of events and the ways to sign in, for all gateways and without a restart.")
final class GatewaySettingCommands {
    @Command(
            name = "set",
            description = "Create a setting, or replace all of its fields.",
            footer = {
                "",
                "Settings and their fields:",
                "  webhook/NAME  url, token",
                "  kafka/NAME    servers, tls, user, password, topic, mechanism",
                "  nats/NAME     servers, tls, user, password, subject, token",
                "  amqp/NAME     servers, tls, user, password, exchange, routing-key, vhost",
                "                These four also have tenants: names, or * (default: yours)",
                "  openid/NAME   issuer, client, name, scopes, claim, roles, admins",
                "  ldap          url, bind-dn, bind-password, user-base, user-filter,",
                "                group-base, group-filter, roles, admins",
                "  alert/NAME    url, format, token, user, password, from, to, delay",
                "  mute/KIND     until (see `anvil alerts` for both)",
                "",
                "Example:",
                "  anvil admin settings set webhook/shop url=https://shop.example.com/events \\",
                "    --from-file token=/run/secrets/shop"
            })
    int set(
            @Mixin AdminCommandMixin admin,
            @Parameters(index = "0", paramLabel = "SETTING", description = "The name of the setting.") String name,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "FIELD=VALUE", description = "The fields.")
                    @Nullable
                    Map<String, String> fields,
            @Option(
                            names = "--from-file",
                            paramLabel = "FIELD=FILE",
                            description = "Read a field from a file, so that a secret is not in the command line.")
                    @Nullable
                    Map<String, Path> files)
            throws IOException {
        Map<String, String> all = new HashMap<>(fields == null ? Map.of() : fields);
        if (files != null) {
            for (Map.Entry<String, Path> file : files.entrySet()) {
                all.put(file.getKey(), Files.readString(file.getValue()).replaceFirst("\\R\\z", ""));
            }
        }
        return admin.run(
                server -> server.settings()
                        .putSetting(PutSettingRequest.newBuilder()
                                .setSetting(Setting.newBuilder().setName(name).putAllFields(all))
                                .build()),
                setting -> text(List.of(setting)));
    }

    @Command(
            name = "list",
            description = "List the settings without their secrets. Variables of gateways are not included.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.settings()
                        .listSettings(ListSettingsRequest.getDefaultInstance())
                        .getSettingsList(),
                GatewaySettingCommands::text);
    }

    static String text(List<Setting> settings) {
        if (settings.isEmpty()) {
            return "none";
        }
        Table table = new Table("SETTING", "FIELD", "VALUE");
        settings.forEach(setting -> new TreeMap<>(setting.getFieldsMap())
                .forEach((field, value) -> table.row(setting.getName(), field, value)));
        return table.render();
    }

    @Command(name = "delete", description = "Delete a setting. Sessions that have begun continue.")
    int delete(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "SETTING", description = "The name of the setting.") String name) {
        return admin.delete(
                name,
                server -> server.settings()
                        .deleteSetting(
                                DeleteSettingRequest.newBuilder().setName(name).build()),
                "deleted the setting " + name);
    }
}
