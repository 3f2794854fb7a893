package dev.anvil.standalone.server;

import dev.anvil.console.session.Credentials;
import dev.anvil.console.session.OneTimeSignInLink.Link;
import dev.anvil.model.FailureMessage;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.process.ConsoleProcessSupervisor;
import dev.anvil.standalone.service.ServiceSettingsCheck;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The console of this node, if it has one. Everything else works without it, so a failure is only logged. */
final class NodeConsole {
    private static final Logger LOG = LoggerFactory.getLogger(NodeConsole.class);

    private final UpSettings settings;
    private final Secrets secrets;
    private final InstanceLaunch launch;
    private final ConsoleMetrics metrics;
    private final StartupProgress progress;
    private volatile Optional<ConsoleProcessSupervisor> process = Optional.empty();
    private volatile Optional<String> address = Optional.empty();

    NodeConsole(
            UpSettings settings,
            Secrets secrets,
            InstanceLaunch launch,
            ConsoleMetrics metrics,
            StartupProgress progress) {
        this.settings = settings;
        this.secrets = secrets;
        this.launch = launch;
        this.metrics = metrics;
        this.progress = progress;
    }

    /** Opens the port of the console, whose first connection starts it. Closing the result ends the console. */
    AutoCloseable open(Optional<InitialAccessKey> accessKey) {
        Optional<String> url = settings.consoleUrl();
        if (url.isEmpty()) {
            return () -> {};
        }
        ServiceSettingsCheck.invalidForConsole(settings).forEach(invalid -> {
            LOG.error("The console will not start: {}", invalid.getMessage());
            progress.print("WARNING: the console will not start: " + invalid.getMessage());
        });
        Optional<Link> link = accessKey
                .filter(_ -> launch.showsLink(accessKey))
                .map(key -> Link.create(Credentials.of(key.id(), key.secret()), new SecureRandom(), Instant.now()));
        try {
            ConsoleProcessSupervisor console =
                    ConsoleProcessSupervisor.start(settings, secrets, launch.program(), metrics, link);
            process = Optional.of(console);
            followSecrets();
            address = Optional.of(url.get() + link.map(Link::path).orElse(""));
            return console;
        } catch (IOException e) {
            LOG.error("The port of the console cannot be opened: {}: {}", url.get(), FailureMessage.of(e));
            return () -> {};
        }
    }

    /** Returns the address if the port is open. It may contain a link that signs in once with the access key. */
    Optional<String> address() {
        return address;
    }

    void followSecrets() {
        process.ifPresent(console -> console.follow(settings, secrets));
    }
}
