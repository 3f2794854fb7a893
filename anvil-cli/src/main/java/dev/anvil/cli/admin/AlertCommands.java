package dev.anvil.cli.admin;

import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.admin.v1.TestAlertsRequest;
import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.output.Table;
import dev.anvil.client.StoreHealth;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.finding.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The receivers of alerts and the mutes are stored settings, with the types {@code alert} and {@code mute}. */
@Command(name = "alerts", description = "Show the problems of the store, and have them sent by webhook or mail.")
public final class AlertCommands {
    private static final String RECEIVER = "alert/";
    private static final String MUTE = "mute/";
    private static final int NEEDS_ATTENTION = 3;

    static final class ReceiverOptions {
        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                description = "slack, ntfy, alertmanager or heartbeat, if the URL does not show it.")
        private String format = "";

        @Option(names = "--to", paramLabel = "ADDRESSES", description = "The recipients of mail, with commas.")
        private String to = "";

        @Option(
                names = "--from",
                paramLabel = "ADDRESS",
                description = "The sender of mail. Default: the user, or else the first recipient.")
        private String from = "";

        @Option(names = "--user", paramLabel = "NAME", description = "The user at the mail server or the webhook.")
        private String user = "";

        @Option(names = "--password-file", paramLabel = "FILE", description = "A file with the password of the user.")
        private @Nullable Path password;

        @Option(names = "--token-file", paramLabel = "FILE", description = "A file with the webhook's bearer token.")
        private @Nullable Path token;

        @Option(
                names = "--delay",
                paramLabel = "DURATION",
                description = "How long a problem must last before it is sent. Default: 2m.")
        private String delay = "";

        Map<String, String> fields(String url) throws IOException {
            Map<String, String> fields =
                    new HashMap<>(Map.of("format", format, "to", to, "from", from, "user", user, "delay", delay));
            fields.put("password", read(password));
            fields.put("token", read(token));
            fields.values().removeIf(String::isEmpty);
            fields.put("url", url.startsWith("file:") ? read(Path.of(url.substring("file:".length()))) : url);
            return fields;
        }

        private static String read(@Nullable Path file) throws IOException {
            return file == null ? "" : Files.readString(file).replaceFirst("\\R\\z", "");
        }
    }

    @Command(name = "show", description = "Show the present problems and notices. Exit with 3 if there is a problem.")
    int show(@Mixin AdminCommandMixin admin) {
        List<Finding> findings = admin.send(StoreHealth::findings);
        int _ = admin.show(findings, AlertCommands::findingsText);
        return findings.stream().anyMatch(Finding::isProblem) ? NEEDS_ATTENTION : 0;
    }

    private static String findingsText(List<Finding> findings) {
        Table table = new Table("SEVERITY", "KIND", "FINDING");
        for (Finding finding : findings) {
            String severity = switch (finding.severity()) {
                case BAD -> "critical";
                case WARN -> "warning";
                case INFO -> "notice";
            };
            table.row(severity, finding.kind(), finding.text());
        }
        return findings.isEmpty() ? "everything is fine" : table.render();
    }

    @Command(
            name = "add",
            description = "Send a test to a webhook or mailbox, and then add or replace it as a receiver.",
            footer = {
                "",
                "Examples:",
                "  anvil alerts add phone https://ntfy.sh/TOPIC",
                "  anvil alerts add mail smtp://mail.example.com --to ops@example.com \\",
                "    --user anvil@example.com --password-file password.txt"
            })
    int add(
            @Mixin AdminCommandMixin admin,
            @Parameters(index = "0", paramLabel = "NAME", description = "A name for the receiver.") String name,
            @Parameters(
                            index = "1",
                            paramLabel = "URL",
                            description = "The webhook or mail server. file:PATH reads a secret URL from a file.")
                    String url,
            @Mixin ReceiverOptions options,
            @Option(names = "--no-test", description = "Add it without a test.") boolean noTest)
            throws IOException {
        Map<String, String> fields = options.fields(url);
        return admin.run(
                server -> {
                    if (!noTest) {
                        var _ = server.health()
                                .testAlerts(TestAlertsRequest.newBuilder()
                                        .setName(name)
                                        .putAllFields(fields)
                                        .build());
                    }
                    return server.settings()
                            .putSetting(PutSettingRequest.newBuilder()
                                    .setSetting(Setting.newBuilder()
                                            .setName(RECEIVER + name)
                                            .putAllFields(fields))
                                    .build());
                },
                _ -> "added the receiver " + name + (noTest ? "" : ", which has accepted a test"));
    }

    @Command(
            name = "list",
            description = "List the receivers and the mutes. A receiver in ANVIL_ALERT_URL is not included.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server ->
                        server
                                .settings()
                                .listSettings(ListSettingsRequest.getDefaultInstance())
                                .getSettingsList()
                                .stream()
                                .filter(setting -> setting.getName().startsWith(RECEIVER)
                                        || setting.getName().startsWith(MUTE))
                                .toList(),
                GatewaySettingCommands::text);
    }

    @Command(name = "test", description = "Send a test message.")
    int test(
            @Mixin AdminCommandMixin admin,
            @Parameters(arity = "0..1", paramLabel = "NAME", description = "The receiver. Default: all.") @Nullable
                    String name) {
        return admin.run(
                server -> server.health()
                        .testAlerts(TestAlertsRequest.newBuilder()
                                .setName(name == null ? "" : name)
                                .build())
                        .getReceiversList(),
                receivers -> "the test was accepted by " + String.join(", ", receivers));
    }

    @Command(name = "remove", description = "Remove a receiver.")
    int remove(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NAME", description = "The receiver.") String name) {
        return admin.delete(
                name,
                server -> server.settings()
                        .deleteSetting(DeleteSettingRequest.newBuilder()
                                .setName(RECEIVER + name)
                                .build()),
                "removed the receiver " + name);
    }

    @Command(
            name = "mute",
            description = "Treat a kind of problem as a notice, which is not sent and does not fail a check.")
    int mute(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "KIND", description = "The kind, as `anvil alerts show` prints it.") String kind,
            @Option(
                            names = "--for",
                            paramLabel = "DURATION",
                            defaultValue = "1d",
                            converter = DurationConverter.class,
                            description = "For how long. Default: 1d.")
                    Duration duration) {
        String until =
                Instant.now().plus(duration).truncatedTo(ChronoUnit.SECONDS).toString();
        return admin.run(
                server -> server.settings()
                        .putSetting(PutSettingRequest.newBuilder()
                                .setSetting(Setting.newBuilder()
                                        .setName(MUTE + kind)
                                        .putFields("until", until))
                                .build()),
                _ -> "muted " + kind + " until " + HumanReadableText.localTime(Instant.parse(until)));
    }

    @Command(name = "unmute", description = "End a mute.")
    int unmute(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "KIND", description = "The muted kind.") String kind) {
        return admin.delete(
                kind,
                server -> server.settings()
                        .deleteSetting(DeleteSettingRequest.newBuilder()
                                .setName(MUTE + kind)
                                .build()),
                kind + " is no longer muted");
    }
}
