package dev.anvil.standalone.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.postgres.backup.Backups;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.standalone.setting.BackupSettings;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates a backup whenever the newest one is too old. Several nodes may have the same schedule. */
public final class BackupSchedule implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);

    /** Also the pause after a failure, because each attempt may read the whole catalogue. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(30);

    private final DataFolder folder;
    private final BackupSettings settings;

    private BackupSchedule(DataFolder folder, BackupSettings settings) {
        this.folder = folder;
        this.settings = settings;
    }

    /** The instance must be ready. A node without the role metadata creates no backups. */
    public static BackgroundTask start(UpSettings settings) {
        BackupSettings backups = settings.backups();
        BackgroundTask task = new BackgroundTask("backup", new BackupSchedule(settings.folder(), backups));
        if (settings.roles().runs(ServiceRole.METADATA) && (backups.place().isPresent() || backups.turnedOff())) {
            task.start();
        } else if (backups.place().isPresent()) {
            LOG.warn("This node creates no backups, because it does not have the role metadata");
        }
        return task;
    }

    @Override
    public Duration run() throws InterruptedException {
        Duration pause = settings.every();
        try {
            pause = createIfDue();
        } catch (IOException | SQLException | RuntimeException e) {
            LOG.error("The backup has failed, and will be tried again", e);
        }
        return Collections.min(List.of(pause, MAX_PAUSE));
    }

    private Duration createIfDue() throws IOException, SQLException, InterruptedException {
        Backups backups =
                new Backups(BackupVariables.read(folder, System.getenv()).ofRunningInstance());
        if (settings.turnedOff()) {
            backups.endSchedule();
            return Duration.ZERO;
        }
        return backups.createIfDue(settings.place().orElseThrow(), settings.every(), settings.keep());
    }
}
