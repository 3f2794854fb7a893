package dev.anvil.standalone;

import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.RedundancyFormatter;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.client.StoreHealth;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.join.ClusterJoin;
import dev.anvil.standalone.join.JoinToken;
import dev.anvil.standalone.node.OwnAddressDetector;
import dev.anvil.standalone.server.DriveFolders;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.status.NodeInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a node with the settings of an existing cluster, after both machines have checked each other's ports. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Start a node on this machine that joins the cluster of another one, in the background.",
        footer = {
            "",
            "The token is printed by `anvil admin nodes invite` on the other machine. The options are those of"
                    + " `anvil up`, and later starts with `anvil up` need none."
        })
final class JoinCommand implements Callable<Integer> {
    private static final Duration VISIBLE_WITHIN = Duration.ofSeconds(30);
    private static final long POLL_INTERVAL_MILLIS = 200;

    @Parameters(
            paramLabel = "TOKEN",
            description =
                    "The token of the invitation, or - to read it from standard input, so that other users of this"
                            + " machine do not see it in the list of processes.")
    private String token = "";

    @Mixin
    private final UpOptions options = new UpOptions();

    @Option(
            names = "--no-start",
            description = "Only create the data folder, for a service of systemd or a container that starts the node.")
    private boolean noStart;

    @Override
    public Integer call() throws IOException, InterruptedException {
        JoinToken invitation = JoinToken.parse(
                token.equals("-") ? new String(System.in.readAllBytes(), StandardCharsets.US_ASCII).strip() : token);
        DataFolder folder = options.folder();
        DataFolderOwner.require(folder);
        DataFolderFormat.require(folder);
        NewNodeDataFolder unused = NewNodeDataFolder.require(folder);
        UpSettings settings = readSettings(invitation).withFreePorts(System.out::println);
        DriveFolders drives = new DriveFolders(folder, settings.drives().folders());
        drives.requireNew();
        ClusterJoin joining = new ClusterJoin(invitation, settings);
        System.out.println("checking the ports of both machines");
        joining.requireReachableNode();
        Map<String, String> cluster = joining.requestSettings();
        boolean written = false;
        String databaseAccess;
        try {
            Files.createDirectories(folder.root());
            folder.remember(settings.drives());
            databaseAccess = joining.write(cluster);
            written = true;
        } finally {
            if (!written) {
                unused.restore();
            }
        }
        if (noStart) {
            System.out.println("The node is ready to be started with `" + InvokedCommandName.asTyped() + " up --data "
                    + folder + "`.");
        } else {
            drives.create(System.out::println);
            start(folder);
        }
        System.out.println(databaseAccess);
        if (joining.lacksCertificate(cluster)) {
            System.out.println("WARNING: The inviting node serves HTTPS, but this one serves clients without TLS."
                    + " Start it with --tls-certificate and --tls-key.");
        }
        return 0;
    }

    UpSettings readSettings(JoinToken invitation) throws IOException {
        return UpCommand.readSettings(options, environment(invitation));
    }

    /** Without another address, others reach this machine at the one from which it connects to the inviting node. */
    private Map<String, String> environment(JoinToken invitation) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        OwnAddressDetector.towards(new InetSocketAddress(invitation.host(), invitation.apiPort()))
                .filter(_ -> SettingsFile.read(options.folder())
                        .placeOf(RememberedOptions.NETWORK)
                        .isEmpty())
                .ifPresent(address ->
                        environment.merge(RememberedOptions.NETWORK, address, (set, own) -> set.isBlank() ? own : set));
        // Roles without metadata are invalid without an address. The one that is stored comes from the inviting node.
        environment.put(RememberedOptions.METADATA, new HostPort(invitation.host(), invitation.apiPort()).toString());
        return environment;
    }

    /** The data folder is kept after a failure, because gateways may have stored shards on the new drives already. */
    private static void start(DataFolder folder) throws IOException, InterruptedException {
        List<String> up = List.of("up", "--data", folder.toString());
        if (new DetachedProcessLauncher(folder, up, System.out).await() != 0) {
            throw new CommandFailure("the node has the settings of the cluster, but did not start: see " + folder.log()
                    + ". Start it again with `" + InvokedCommandName.asTyped() + " up --data " + folder + "`");
        }
        EnvFile instance = EnvFile.read(folder.env());
        if (instance.get(InstanceVariables.ENDPOINT).isEmpty()
                || instance.get(InstanceVariables.ACCESS_KEY_ID).isEmpty()) {
            // Without a gateway and an access key, the view of the cluster cannot be requested.
            return;
        }
        try (GatewayConnection server = ConnectionOptions.to(folder.root()).open()) {
            long end = System.nanoTime() + VISIBLE_WITHIN.toNanos();
            List<NodeInfo> nodes = Listings.nodes(server.administration());
            while (NodeInfo.counts(nodes).getOrDefault(NodeInfo.State.UP, 0L) < 2) {
                if (System.nanoTime() > end) {
                    throw new CommandFailure("the node runs, but found no other node of the cluster within "
                            + VISIBLE_WITHIN.toSeconds() + " s: see " + folder.log());
                }
                Thread.sleep(POLL_INTERVAL_MILLIS);
                nodes = Listings.nodes(server.administration());
            }
            System.out.println("This machine has joined the cluster, which now has " + nodes.size()
                    + " nodes. Rebalancing of existing objects begins in a minute.");
            for (CatalogueServer catalogue :
                    StoreHealth.redundancy(server.administration()).catalogue()) {
                if (!catalogue.isExternal()) {
                    System.out.println(
                            HumanReadableText.escapedLines(RedundancyFormatter.afterJoin(catalogue, nodes.size())));
                }
            }
        }
    }
}
