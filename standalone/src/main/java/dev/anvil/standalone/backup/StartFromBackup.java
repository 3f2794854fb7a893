package dev.anvil.standalone.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.backup.Backups;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.standalone.setting.BackupSettings;
import dev.anvil.standalone.setting.EncryptionKeyPrompt;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.Optional;
import org.flywaydb.core.api.FlywayException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares the data folder for {@code anvil up --from-backup}. */
public final class StartFromBackup {
    private static final String OPTION = "--from-backup";

    private StartFromBackup() {}

    /**
     * Restores the catalogue, unless an earlier start has done that.
     *
     * @param source a place, or the path or URL of one backup in it
     */
    public static void prepare(UpSettings settings, String source) throws IOException, InterruptedException {
        DataFolder folder = settings.folder();
        String address = BackupSettings.parsePlace(OPTION, source);
        String last = address.substring(address.lastIndexOf('/') + 1);
        Optional<String> name = Optional.of(last).filter(Backups::isName);
        ch.qos.logback.classic.Logger root =
                (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ch.qos.logback.classic.Level level = root.getLevel();
        // Flyway would report each of its steps.
        root.setLevel(ch.qos.logback.classic.Level.OFF);
        try (InstanceLock _ = InstanceLock.acquire(folder)
                .orElseThrow(() -> new CommandFailure("another process is using " + folder))) {
            BackupVariables variables = BackupVariables.read(folder, System.getenv());
            if (new Backups(variables).wasStartedFromBackup()) {
                requireSameBackup(folder, name);
                return;
            }
            String place = name.isPresent() ? address.substring(0, address.lastIndexOf('/')) : address;
            String restored = new Backups(variables.withKey(EncryptionKeyPrompt.read(folder, variables.variables())))
                    .restoreAsNewStore(place, name, settings.drives().folders(), System.out::println);
            System.out.println(describe(restored, folder, true));
        } catch (SQLException | FlywayException e) {
            throw new CommandFailure(FailureMessage.of(e), e);
        } finally {
            root.setLevel(level);
        }
    }

    /** A start would otherwise create an empty store, which looks healthy and stands in the way of the restore. */
    public static void requireNotInterrupted(DataFolder folder) {
        if (Files.exists(folder.restoring())
                && Files.notExists(folder.driveList())
                && !new LocalCatalogue(folder).exists()) {
            throw new CommandFailure("a restore into " + folder + " was interrupted: repeat that command. To start an"
                    + " empty store instead, delete " + folder.restoring());
        }
    }

    private static void requireSameBackup(DataFolder folder, Optional<String> wanted) throws IOException {
        String started = Files.readString(folder.startedFrom()).strip();
        if (wanted.filter(name -> !name.startsWith(started)).isPresent()) {
            throw new CommandFailure(
                    folder + " was started from the backup " + started + ": give a new folder with --data DIR");
        }
    }

    static String describe(String backup, DataFolder folder, boolean hasNode) {
        return """
                The store has the state of the backup %s.
                It serves objects from there until it has fetched them all; `anvil status` shows the progress.
                It is a drill: it does not change the backups, does not replicate, and sends no notifications or alerts.
                If the original is gone for good, make this store its successor:
                  %s""".formatted(
                backup, hasNode ? InvokedCommandName.withFolder("backup take-over", folder) : "anvil backup take-over");
    }
}
