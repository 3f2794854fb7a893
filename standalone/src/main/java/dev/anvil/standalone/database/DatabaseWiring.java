package dev.anvil.standalone.database;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.metadata.database.MovedDatabaseUrls;
import dev.anvil.metadata.database.Schema;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseNetwork;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.postgres.member.CatalogueTakeover;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.node.InterNodeGrpcServer;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import io.grpc.BindableService;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Builds the arguments for the library that manages PostgreSQL. */
public final class DatabaseWiring {
    public static final DriveAccess DRIVES = new StorageDrives();

    private DatabaseWiring() {}

    public static CatalogueSchemas schemas() {
        return new CatalogueSchemas(Schema.GLOBAL, Schema.REGIONAL);
    }

    public static DatabaseOptions options(UpSettings settings) {
        return new DatabaseOptions(
                settings.folder(),
                settings.nodeName(),
                settings.roles().runs(ServiceRole.METADATA),
                settings.databases(),
                settings.roles().catalogue().stream().map(HostPort::toString).toList(),
                settings.roles().runs(ServiceRole.STORAGE) ? settings.drives().folders() : List.of(),
                settings.network().isPresent() || !settings.cluster().listen().isLoopback(),
                settings.environment(),
                DRIVES,
                new StoredNodeSettings(settings.folder()));
    }

    /** See {@link InstanceDatabases#start}. */
    public static InstanceDatabases start(
            UpSettings settings,
            Secrets secrets,
            NodeNetwork network,
            StartupProgress progress,
            Runnable requireUnusedDrives,
            Runnable afterMove)
            throws IOException, InterruptedException {
        Optional<String> address =
                settings.network().map(_ -> settings.nodeAddress().orElseThrow().toString());
        InstanceDatabases databases = InstanceDatabases.start(
                options(settings),
                secrets,
                new Network(address, network.channels(), network.server()),
                progress::print,
                requireUnusedDrives,
                afterMove);
        progress.printIfVerbose("PostgreSQL");
        return databases;
    }

    private record Network(Optional<String> address, ServiceChannelFactory channels, InterNodeGrpcServer server)
            implements DatabaseNetwork {
        @Override
        public void serve(BindableService service, String urgentMethod, String relayMethod) {
            server.add(service);
            server.answerWithoutDelay(urgentMethod);
            server.runOnEventLoop(relayMethod);
        }
    }

    /** Lets the metadata service follow a move of the databases. */
    public static MovedDatabaseUrls movedUrls(InstanceDatabases databases) {
        return schema ->
                databases.external().map(schema == Schema.GLOBAL ? DatabaseUrls::global : DatabaseUrls::regional);
    }

    /** Changes nothing, and fails if another member answers. */
    public static CatalogueTakeover checkTakeover(
            DataFolder folder, Map<String, String> environment, Consumer<String> progress) throws IOException {
        Map<String, String> variables =
                new HashMap<>(RememberedOptions.read(folder).addTo(environment));
        if (Files.exists(folder.secrets())) {
            // A shell may have the variables of another instance, with whose secret no member would answer.
            variables.putAll(EnvFile.read(folder.secrets()).values());
        }
        List<String> seeds = HostPort.parseList(
                        RememberedOptions.CATALOGUE, variables.getOrDefault(RememberedOptions.CATALOGUE, ""))
                .stream()
                .map(HostPort::toString)
                .toList();
        return CatalogueTakeover.check(folder, seeds, () -> NodeNetwork.clientOf(variables), progress);
    }
}
