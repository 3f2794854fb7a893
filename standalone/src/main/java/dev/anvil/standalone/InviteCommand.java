package dev.anvil.standalone;

import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.datafolder.ServiceAddresses;
import dev.anvil.datafolder.SupervisorPidFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.runtime.membership.NodeName;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.join.Invitations;
import dev.anvil.standalone.join.JoinToken;
import dev.anvil.standalone.node.OwnAddressDetector;
import dev.anvil.standalone.setting.NetworkAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates an invitation in the data folder of the instance, and restarts the instance for the network if necessary. */
@Command(
        name = InviteCommand.NAME,
        mixinStandardHelpOptions = true,
        description = "Print the command with which another machine joins the cluster of this instance.",
        footer = {
            "",
            "The command is valid once. It contains no secret of the cluster: the other machine requests them."
        })
final class InviteCommand implements Callable<Integer> {
    /** One argument for the parser, so that the help and the errors show the command as people type it. */
    static final String NAME = "admin nodes invite";

    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(10);

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = DataFolder.DEFAULT,
            description = "The data folder of the instance (default: ${DEFAULT-VALUE}).")
    private Path data = DataFolder.defaultPath(System.getenv());

    @Option(
            names = "--network",
            paramLabel = "ADDRESS",
            description = "The address at which other machines reach this one, if the instance is not in a network yet"
                    + " (default: that of the default route).")
    private @Nullable String network;

    @Option(
            names = "--valid-for",
            paramLabel = "DURATION",
            defaultValue = "15m",
            converter = DurationConverter.class,
            description = "How long the command can be used, for example 15m or 2h (default: ${DEFAULT-VALUE}).")
    private Duration validity = Duration.ofMinutes(15);

    @Mixin
    private final CommandOutputMixin output = new CommandOutputMixin();

    private record Invitation(String command, String expires) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        DataFolder folder = new DataFolder(data);
        DataFolderOwner.require(folder);
        DataFolderFormat.require(folder);
        folder.requireNotEphemeral();
        if (!Files.exists(folder.env())) {
            throw new CommandFailure("no running instance in " + folder + ": start it with `"
                    + InvokedCommandName.asTyped() + " up --detach --data " + folder + "`");
        }
        Optional<String> current = RestartForRemoteAccess.network(folder);
        if (current.isEmpty()) {
            joinNetwork(folder);
        } else if (network != null && !network.equals(current.get())) {
            throw new CommandFailure("the instance already uses the address " + current.get()
                    + ": to change it, restart it with `" + InvokedCommandName.asTyped() + " up --network " + network
                    + " --data " + folder + "`");
        }
        EnvFile instance = EnvFile.read(folder.env());
        Instant now = Instant.now();
        JoinToken token = new JoinToken(
                RestartForRemoteAccess.network(folder).orElseThrow(),
                port(folder, "gateway"),
                port(folder, "s3"),
                clusterPort(instance),
                new Invitations(folder)
                        .create(now, validity, System.getProperty("user.name", "unknown") + " on " + NodeName.of("")));
        Invitation invitation =
                new Invitation(token.command(), now.plus(validity).toString());
        output.show(
                invitation,
                () -> "On the other machine, run within " + HumanDurationFormat.format(validity) + ":\n\n  "
                        + invitation.command()
                        + "\n\nFor a package or a container, see \"Joining a cluster\" in docs/operations/scaling.md.\n");
        return 0;
    }

    private void joinNetwork(DataFolder folder) throws IOException, InterruptedException {
        String address = Optional.ofNullable(network)
                .or(OwnAddressDetector::find)
                .orElseThrow(() -> new CommandFailure("this machine has several addresses: give the one at which other"
                        + " machines reach it with --network ADDRESS"));
        // An invalid address must not stop the instance.
        NetworkAddress.requireValid("--network", address);
        if (!SupervisorPidFile.isRunning(folder)) {
            throw new CommandFailure("the instance in " + folder + " listens for this machine only. Stop it, start it"
                    + " with `" + InvokedCommandName.asTyped() + " up --network " + address + " --data " + folder
                    + "`, and run this command again. For a service of systemd or a container, run"
                    + " `anvil config set ANVIL_NETWORK="
                    + address + " --data " + folder + "` and restart it");
        }
        System.err.println("No other machine can connect yet. Anvil restarts with the address " + address
                + ", which takes a few seconds. Other machines then also reach its S3 port.");
        new RestartForRemoteAccess(folder, RESTART_TIMEOUT).run(address);
    }

    private static int port(DataFolder folder, String service) throws IOException {
        return Optional.ofNullable(ServiceAddresses.of(EnvFile.read(folder.services()))
                        .addresses()
                        .get(service))
                .map(address -> HostPort.parse(service, address).port())
                .orElseThrow(
                        () -> new CommandFailure("this node has no gateway: run the command on a node that has one"));
    }

    private static int clusterPort(EnvFile instance) {
        String address = instance.get(InstanceVariables.CLUSTER).orElseThrow();
        return Integer.parseInt(address.replaceFirst(".*/udp/([0-9]+)/.*", "$1"));
    }
}
