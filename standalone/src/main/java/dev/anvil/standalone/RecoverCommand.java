package dev.anvil.standalone;

import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.drive.CatalogueRecovery;
import dev.anvil.postgres.member.CatalogueTakeover;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.lifecycle.InstancePart;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.setting.DriveSelection;
import dev.anvil.standalone.setting.EncryptionKeyPrompt;
import dev.anvil.standalone.setting.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Rebuild a lost data folder from the copies of the catalogue on its drives.",
        footer = {
            "",
            "The command needs the encryption key: it reads ANVIL_SECRET_ENCRYPTION_KEY, or asks for it. It only reads"
                    + " the drives, so it can be repeated. Afterwards, `anvil up` starts the store.",
            "",
            "Examples:",
            "  anvil recover --data /srv/anvil --dry-run",
            "  anvil recover --data /srv/anvil /mnt/d{1...6}",
            "",
            "Exit codes: 0 recovered, 1 failed, 2 invalid arguments, 3 recovered, but the last writes may be missing."
        })
final class RecoverCommand implements Callable<Integer> {
    private static final int MAYBE_INCOMPLETE = 3;

    @Parameters(
            paramLabel = "DRIVE",
            description = "The drives that are not in DIR/drives, as paths or a pattern such as /mnt/d{1...6}.")
    private List<String> drives = new ArrayList<>();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = DataFolder.DEFAULT,
            description = "The data folder to rebuild (default: ${DEFAULT-VALUE}).")
    private Path data = DataFolder.defaultPath(System.getenv());

    @Option(
            names = "--dry-run",
            description = "Check the key and every copy, say what would be recovered, and discard it.")
    private boolean dryRun;

    @Option(
            names = "--replace",
            description = "Recover although DIR has a catalogue. That one is kept under another name.")
    private boolean replace;

    @Option(
            names = "--trust-drives",
            description = "Use the files of the newest copy, and not only its rows. This is faster, and works with"
                    + " damaged pages, but it runs any code that was planted on the drives.")
    private boolean trustDrives;

    @Option(
            names = "--discard-copies",
            description = "Recover nothing, but keep the catalogue in DIR although its copies are newer or gone. The"
                    + " next start replaces the copies, and what only they contain is lost.")
    private boolean discardCopies;

    @Option(
            names = "--sole-member",
            description = "Continue with the catalogue of this node alone, because the other members are lost for"
                    + " good. Run it on one node only.")
    private boolean soleMember;

    @Option(names = "--yes", description = "Do not ask before --discard-copies or --sole-member.")
    private boolean confirmed;

    @Override
    public Integer call() throws IOException, InterruptedException {
        DataFolder folder = new DataFolder(data);
        DataFolderOwner.require(folder);
        DataFolderFormat.require(folder);
        if (discardCopies && (replace || !drives.isEmpty())) {
            throw new InvalidSettingException("--discard-copies", "given with other arguments", "give only --data");
        }
        if (soleMember && (discardCopies || replace || !drives.isEmpty())) {
            throw new InvalidSettingException("--sole-member", "given with other arguments", "give only --data");
        }
        // The calls to other nodes would report each of their steps.
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                .setLevel(ch.qos.logback.classic.Level.WARN);
        if (Files.exists(folder.databases())) {
            throw new CommandFailure(
                    "the catalogue is on another server, which has no copies on the drives: see " + folder.databases());
        }
        List<Path> named = drives.isEmpty() ? List.of() : DriveSelection.parse("DRIVE", String.join(",", drives));
        DriveSelection.requireNoOtherFormat(folder, named);
        Files.createDirectories(folder.root());
        try (InstanceLock _ = InstanceLock.acquire(folder)
                .orElseThrow(() -> new CommandFailure(
                        "anvil is running in " + folder + ": stop it with " + command("down", folder)))) {
            if (soleMember) {
                return continueAlone(folder);
            }
            return discardCopies ? discardCopies(folder) : recover(folder, named);
        }
    }

    private int continueAlone(DataFolder folder) throws IOException, InterruptedException {
        if (!new LocalCatalogue(folder).exists()) {
            throw new CommandFailure(
                    folder.postgres() + " has no catalogue: run this command on a member. If none is left,"
                            + " a folder data.before-* may be newer than your last backup: see \"In a cluster\" in"
                            + " docs/operations/recovery.md");
        }
        CatalogueTakeover takeover = DatabaseWiring.checkTakeover(folder, System.getenv(), System.out::println);
        if (!takeover.concernsOtherNodes() && !new LocalCatalogue(folder).isCopyOfMember()) {
            throw new CommandFailure(
                    "this node has the only catalogue already: start it with " + command("up", folder));
        }
        String password = EnvFile.read(folder.secrets())
                .get(Secrets.POSTGRES_PASSWORD)
                .orElseThrow(() -> new CommandFailure(folder.secrets() + " lacks " + Secrets.POSTGRES_PASSWORD));
        if (!permits("This gives up the catalogues of all other members, with the writes that only they have.")) {
            return 0;
        }
        takeover.promote(password, DatabaseWiring.DRIVES, System.getenv(), System.out::println);
        System.out.printf(
                """

                This node now has the only catalogue. It may lack the last writes, so deletions are halted.
                  1. %s starts it. Never start the former members while they cannot reach this node.
                  2. `anvil recover` on each lost node brings back its drives, and new machines can join.
                  3. %s compares the catalogue with the drives.
                  4. %s allows deletions again.
                """, command("up", folder), command("admin verify", folder), command("admin sweep resume", folder));
        return MAYBE_INCOMPLETE;
    }

    /** Returns false for a dry run. */
    private boolean permits(String loss) {
        System.out.println(loss);
        if (dryRun) {
            System.out.println("dry run: nothing was changed");
        } else if (!confirmed) {
            ConsentMixin.ask();
        }
        return !dryRun;
    }

    private int discardCopies(DataFolder folder) throws IOException {
        if (!new LocalCatalogue(folder).exists()) {
            throw new CommandFailure(
                    "there is no catalogue in " + folder.postgres() + ", so the copies are all that is left of it");
        }
        if (!permits("This gives up the copies of the catalogue on the drives, with the writes that only they have.")) {
            return 0;
        }
        Path marker = new LocalCatalogue(folder).discardCopies(DatabaseWiring.DRIVES, System.out::println);
        System.out.println("The next start keeps the catalogue in " + folder.postgres()
                + " and replaces its copies. Until then, deleting " + marker + " takes this back.");
        System.out.println("Drives that are missing at that start do not learn of it. Never recover from those alone:"
                + " their outdated copies would be called complete.");
        return 0;
    }

    private int recover(DataFolder folder, List<Path> named) throws IOException, InterruptedException {
        if (!dryRun && new LocalCatalogue(folder).isShared()) {
            throw new CommandFailure(
                    """
                    this node shares the catalogue with other nodes.
                      - If they run, move %s away. %s then gets the catalogue from them.
                      - If the other members are lost for good, run %s\
                    """.formatted(folder.postgres(), command("up", folder), command("recover --sole-member", folder)));
        }
        if (new LocalCatalogue(folder).exists() && !replace && !dryRun) {
            throw new CommandFailure(
                    folder.postgres() + " has a catalogue: if it is damaged or outdated, add --replace");
        }
        CatalogueRecovery.Result result;
        CountDownLatch cleanedUp = new CountDownLatch(1);
        try (CatalogueRecovery recovery = new CatalogueRecovery(
                folder, named, DatabaseWiring.DRIVES, System.getenv(), new StartupProgress(System.out)::print)) {
            String key = EncryptionKeyPrompt.read(folder, System.getenv(), recovery::isKeyOfDrives);
            if (!recovery.hasCatalogue()) {
                recovery.recoverNode(key, dryRun);
                System.out.printf("""

                        The identity, the secrets and the settings of this node %s recovered.
                        It gets the catalogue from the other nodes when you start it with %s.
                        """, dryRun ? "can be" : "were", command("up", folder));
                return 0;
            }
            interruptAtSignal(cleanedUp);
            result = recovery.run(
                    key,
                    dryRun,
                    trustDrives ? Optional.empty() : Optional.of(LocalCatalogue.rowCopier(DatabaseWiring.schemas())));
        } finally {
            cleanedUp.countDown();
        }
        if (!dryRun) {
            DatabaseWiring.checkTakeover(folder, System.getenv(), System.out::println)
                    .record();
        }
        System.out.printf(
                "%nThe catalogue, the secrets and the settings %s recovered from %s.%n",
                dryRun ? "can be" : "were", result.source());
        System.out.println(result.doubt()
                .map(doubt -> "It cannot be shown that the last writes are included: " + doubt + ".")
                .orElse("No acknowledged write is missing from the catalogue."));
        if (result.missingDrives() > 0) {
            System.out.printf(
                    "At least %s missing. Mount new disks in their place, so that the objects can be repaired.%n",
                    result.missingDrives() == 1 ? "1 drive is" : result.missingDrives() + " drives are");
            if (result.doubt().isEmpty()) {
                System.out.println(
                        "If you have ever used --discard-copies on this store, a missing drive may have"
                                + " a newer catalogue. Then attach it before the start, and repeat this command with --replace.");
            }
        }
        if (dryRun) {
            System.out.println("This was a dry run, so nothing was recovered.");
        } else if (result.doubt().isEmpty()) {
            System.out.println("Start the store with " + command("up", folder) + ".");
        } else {
            System.out.printf(
                    """
                    Deletions are halted, so the drives keep the content of objects that the catalogue lacks.
                      1. If a drive is missing, try to bring it back now, and repeat this command with --replace.
                         The next start replaces the copies, and can replace newer ones.
                      2. %s starts the store.
                      3. %s compares the catalogue with the drives.
                      4. %s allows deletions again.
                    """, command("up", folder), command("admin verify", folder), command("admin sweep resume", folder));
        }
        return result.doubt().isEmpty() ? 0 : MAYBE_INCOMPLETE;
    }

    /** The servers of a recovery would outlive this process, and killing one would make its copy look damaged. */
    private static void interruptAtSignal(CountDownLatch cleanedUp) {
        Thread command = Thread.currentThread();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> InstancePart.closeOrReport("the recovery", () -> {
                    if (cleanedUp.getCount() > 0) {
                        command.interrupt();
                    }
                    if (!cleanedUp.await(1, TimeUnit.MINUTES)) {
                        throw new IOException("its PostgreSQL may run until the next recovery");
                    }
                })));
    }

    private static String command(String name, DataFolder folder) {
        return "`" + InvokedCommandName.withFolder(name, folder) + "`";
    }
}
