package dev.anvil.standalone.rotation;

import dev.anvil.cli.argument.DurationConverter;
import dev.anvil.cli.output.Terminal;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.vault.WrappedKeys;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.peer.InitialTenantCreator;
import dev.anvil.standalone.peer.RotationCatalogue;
import dev.anvil.standalone.setting.EnvironmentSecrets;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** These commands need the data folder of a node. An access key, which may be the stolen thing, is not sufficient. */
@Command(
        name = "rotate",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "SECRET",
        description = "Replace a secret on all nodes, while they serve requests.",
        footer = {"", "Run it on one node. If it is interrupted, run it again."},
        subcommands = {
            RotateCommands.OfAdminKey.class,
            RotateCommands.OfClusterSecret.class,
            RotateCommands.OfEncryptionKey.class,
            RotateCommands.OfTokenSecret.class,
            RotateCommands.OfDataKeys.class
        })
public final class RotateCommands {
    /** Calls and heartbeats that were signed with the old secret arrive within this time. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** gRPC would report each of its steps. */
    private static void quietenLog() {
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                .setLevel(ch.qos.logback.classic.Level.ERROR);
    }

    /** Other output may end up in a log. */
    private static boolean showsSecrets() {
        return Terminal.isPresent();
    }

    @Command(mixinStandardHelpOptions = true, sortOptions = false)
    abstract static class OnNode implements Callable<Integer> {
        @Option(
                names = "--data",
                paramLabel = "DIR",
                defaultValue = DataFolder.DEFAULT,
                description = "The data folder of a running node (default: ${DEFAULT-VALUE}).")
        private Path data = DataFolder.defaultPath(System.getenv());

        @Override
        public Integer call() throws IOException, InterruptedException {
            quietenLog();
            DataFolder folder = new DataFolder(data);
            try (RunningCluster cluster = new RunningCluster(folder, System.getenv())) {
                String actor = "user " + System.getProperty("user.name") + " of the machine";
                run(
                        folder,
                        cluster,
                        ClientInterceptors.intercept(cluster.metadata(), AuditActorContext.clientInterceptor(actor)));
            }
            return 0;
        }

        abstract void run(DataFolder folder, RunningCluster cluster, Channel metadata)
                throws IOException, InterruptedException;
    }

    @Command(name = "admin-key", description = "Replace the secret key of the user admin, also if it is lost.")
    static final class OfAdminKey extends OnNode {
        @Option(
                names = "--overlap",
                paramLabel = "DURATION",
                converter = DurationConverter.class,
                description = "Accept the old key for this long, such as 24h (default: not at all).")
        private Duration overlap = Duration.ZERO;

        @Option(
                names = "--recreate",
                description = "Create the user anew if it is deleted, disabled or expired, or has lost its role.")
        private boolean recreate;

        @Override
        void run(DataFolder folder, RunningCluster cluster, Channel metadata) throws IOException {
            List<Rotation.Node> nodes = cluster.running();
            InitialTenantCreator admin = new InitialTenantCreator(metadata);
            boolean intact = admin.isAdministrator(Instant.now());
            if (!intact && !recreate) {
                throw new CommandFailure("the user admin is deleted, disabled or expired, or has lost its role: add"
                        + " --recreate to create it anew with all permissions");
            }
            InitialTenantCreator.InitialAccessKey key = intact ? admin.replaceSecret(overlap) : admin.createAgain();
            for (Rotation.Node node : nodes) {
                try {
                    node.holder().refreshAdminKey();
                } catch (StatusRuntimeException | CommandFailure _) {
                    System.out.println(
                            node.name() + " was not reached. It reads the new key at its next start at the latest.");
                }
            }
            System.out.printf(
                    "The user admin has a new key, which is in %s. The old one is refused%s.%n",
                    folder.env(), intact && !overlap.isZero() ? " after the overlap" : "");
            if (showsSecrets()) {
                System.out.printf("%n  AWS_ACCESS_KEY_ID=%s%n  AWS_SECRET_ACCESS_KEY=%s%n", key.id(), key.secret());
            }
        }
    }

    abstract static class OfSharedSecret extends OnNode {
        private final SecretKind kind;
        private final String consequence;

        @Option(
                names = "--without",
                paramLabel = "NODE",
                description = "Leave out a node that is down. It needs a copy of secrets.env before it starts again.")
        private List<String> without = new ArrayList<>();

        @Option(
                names = "--store",
                description = "If the secret is set as a variable, store it in secrets.env from now on.")
        private boolean store;

        OfSharedSecret(SecretKind kind, String consequence) {
            this.kind = kind;
            this.consequence = consequence;
        }

        @Override
        void run(DataFolder folder, RunningCluster cluster, Channel metadata) throws IOException, InterruptedException {
            StartupProgress progress = new StartupProgress(System.out);
            RotationCatalogue catalogue = new RotationCatalogue(metadata);
            if (catalogue.regions() > 1 && kind != SecretKind.CLUSTER_SECRET) {
                throw new CommandFailure(
                        "all regions share the " + kind.label() + ", but this command reaches only one:"
                                + " see \"Secrets in variables\" in docs/operations/rotation.md");
            }
            List<Rotation.Node> nodes = cluster.allExcept(without);
            Rotation rotation = new Rotation(nodes, cluster.state(kind), store, new SecureRandom());
            if (rotation.continuesEarlierOne()) {
                progress.print("continuing an unfinished rotation");
            }
            rotation.add();
            progress.print("the new " + kind.label() + " is stored on "
                    + nodes.stream().map(Rotation.Node::name).collect(Collectors.joining(", ")));
            if (!mayUse(rotation.value())) {
                System.out.printf(
                        "It is %s. Keep a copy of %s elsewhere, then run `anvil rotate encryption-key`.%n",
                        rotation.wasInUse() ? "already in use" : "not in use yet", folder.secrets());
                return;
            }
            if (!idsOf(nodes).containsAll(idsOf(cluster.running()))) {
                throw new CommandFailure("a node has joined or started in the meantime: repeat the command");
            }
            cluster.followSecret();
            rotation.use();
            cluster.followSecret();
            progress.print("it is in use");
            Thread.sleep(GRACE);
            try {
                if (kind == SecretKind.ENCRYPTION_KEY) {
                    progress.print("secrets that were encrypted again: " + catalogue.reencryptSecrets());
                    rewrap(cluster.regionalDatabase(), cluster.state(kind), progress);
                }
                catalogue.noteRotation(kind.label());
            } catch (SQLException | StatusRuntimeException e) {
                throw Rotation.interrupted("the catalogue", e);
            }
            rotation.finish();
            System.out.printf("The %s was rotated, and is in %s.%n%s%n", kind.label(), folder.secrets(), consequence);
            without.forEach(node -> System.out.println("Copy that file to " + node + " before you start it."));
        }

        boolean mayUse(String newSecret) {
            return true;
        }

        private static Set<String> idsOf(List<Rotation.Node> nodes) {
            return nodes.stream().map(Rotation.Node::id).collect(Collectors.toSet());
        }
    }

    @Command(name = "cluster-secret", description = "Replace the secret with which nodes recognize each other.")
    static final class OfClusterSecret extends OfSharedSecret {
        OfClusterSecret() {
            super(SecretKind.CLUSTER_SECRET, "The old one is refused.");
        }
    }

    @Command(name = "encryption-key", description = "Replace the key of secrets, objects, backups and recovery data.")
    static final class OfEncryptionKey extends OfSharedSecret {
        @Option(
                names = "--prepare",
                description = "Only store the new key, so that a script can save it before its use.")
        private boolean prepare;

        OfEncryptionKey() {
            super(SecretKind.ENCRYPTION_KEY, """
                    Keep the new key away from this machine now: `anvil recover` and new backups need it.
                    Keep the old one for as long as you have backups from before this rotation.""");
        }

        /** The next step encrypts the recovery data with the key, which must then not die with the system disk. */
        @Override
        boolean mayUse(String key) {
            if (prepare || !showsSecrets()) {
                return !prepare;
            }
            System.out.printf("%n  %s=%s%n%n", SecretKind.ENCRYPTION_KEY.variable(), key);
            return Terminal.ask("Save this key away from this machine, then press Enter. ")
                    .isPresent();
        }
    }

    @Command(name = "token-secret", description = "Replace JWT_SECRET, which ends all temporary credentials.")
    static final class OfTokenSecret extends OfSharedSecret {
        OfTokenSecret() {
            super(SecretKind.TOKEN_SECRET, "Earlier access tokens and temporary credentials are refused.");
        }
    }

    @Command(
            name = "data-keys",
            mixinStandardHelpOptions = true,
            description = "After a rotation by hand, encrypt the keys of objects with the new encryption key.",
            footer = {
                "",
                "Run it on a running node. For separate services, set GLOBAL_DATABASE_URL, REGIONAL_DATABASE_URL,",
                "ANVIL_SECRET_ENCRYPTION_KEY and ANVIL_SECRET_DECRYPTION_KEYS as for the metadata service."
            })
    static final class OfDataKeys implements Callable<Integer> {
        @Option(
                names = "--data",
                paramLabel = "DIR",
                defaultValue = DataFolder.DEFAULT,
                description = "The data folder of a running node (default: ${DEFAULT-VALUE}).")
        private Path data = DataFolder.defaultPath(System.getenv());

        @Override
        public Integer call() throws IOException, SQLException, InterruptedException {
            quietenLog();
            SecretKind kind = SecretKind.ENCRYPTION_KEY;
            Map<String, String> variables = variables();
            SecretState keys = SecretState.in(
                    WrappedKeys.of(variables)
                            .unwrap(EnvironmentSecrets.of(variables).values()),
                    kind);
            Optional<DatabaseUrls> databases = DatabaseUrls.of(variables);
            if (databases.isEmpty() || keys.current().isEmpty()) {
                throw new CommandFailure("no node with the catalogue runs in " + data + ": give its data folder with"
                        + " --data DIR, or set the four variables that --help names");
            }
            if (keys.others().isEmpty()) {
                throw new CommandFailure("there is no former key: set " + InstanceVariables.SECRET_DECRYPTION_KEYS);
            }
            try (PostgresSession global = PostgresSession.open(databases.get().global())) {
                // With a key that the services lack, the objects would become unreadable.
                String id = AesGcm.idOf(HexFormat.of().parseHex(keys.current()));
                if (!global.text("select key_id from key_check").equals(id)) {
                    throw new CommandFailure(kind.variable() + " is not the current key of the catalogue: correct it,"
                            + " or run `anvil admin keys reencrypt` first");
                }
            }
            rewrap(databases.get().regional(), keys, new StartupProgress(System.out));
            return 0;
        }

        /** Only a running node knows the URLs of its included PostgreSQL. */
        private Map<String, String> variables() throws IOException {
            DataFolder folder = new DataFolder(data);
            if (DatabaseUrls.of(System.getenv()).isPresent()
                    || InstanceLock.holder(folder).isEmpty()) {
                return System.getenv();
            }
            DataFolderOwner.require(folder);
            Map<String, String> variables =
                    new HashMap<>(RememberedOptions.read(folder).addTo(System.getenv()));
            variables.putAll(EnvFile.valuesIn(folder.nodeEnv()));
            return variables;
        }
    }

    private static void rewrap(String database, SecretState keys, StartupProgress progress)
            throws SQLException, InterruptedException {
        long changed = DataKeyRewrapper.run(database, keys.values(), progress::print);
        progress.print("keys of objects that were encrypted again: " + changed);
    }
}
