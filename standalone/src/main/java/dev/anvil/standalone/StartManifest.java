package dev.anvil.standalone;

import dev.anvil.cli.manifest.ManifestFile;
import dev.anvil.cli.manifest.ManifestReport;
import dev.anvil.cli.output.ErrorMessageFormatter;
import dev.anvil.client.GatewayConnection;
import dev.anvil.model.CommandFailure;
import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the file that {@code ANVIL_APPLY} names. A failure does not prevent the start, which would be an outage. */
final class StartManifest {
    private static final Logger LOG = LoggerFactory.getLogger(StartManifest.class);
    private static final String VARIABLE = "ANVIL_APPLY";

    private StartManifest() {}

    static void apply(UpSettings settings, Optional<InitialAccessKey> accessKey, Consumer<String> progress) {
        Map<String, String> environment = settings.environment();
        String file = environment.getOrDefault(VARIABLE, "");
        if (file.isBlank()) {
            return;
        }
        try (GatewayConnection gateway = connect(settings, accessKey)) {
            ManifestReport report = ManifestFile.read(Path.of(file).toAbsolutePath(), environment)
                    .apply(gateway.administration(), false, false);
            LOG.info("Applied the file {}: {}", file, report.text());
            progress.accept(file + ": " + report.summary());
        } catch (RuntimeException e) {
            String problem = ErrorMessageFormatter.of(e);
            LOG.error("The file in ANVIL_APPLY was not applied: {}", problem);
            progress.accept("WARNING: the file in " + VARIABLE + " was not applied:\n" + problem);
        }
    }

    private static GatewayConnection connect(UpSettings settings, Optional<InitialAccessKey> accessKey) {
        InitialAccessKey key = accessKey
                .filter(_ -> settings.roles().runs(ServiceRole.GATEWAY))
                .orElseThrow(() -> new CommandFailure(
                        "a start needs the role gateway and the user admin for this: run `anvil apply` instead"));
        return new GatewayConnection(
                settings.localHost(settings.admin()), settings.admin().port(), false, key.id(), key.secret());
    }
}
