package dev.anvil.standalone.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.backup.Backups;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.standalone.service.RunningServices;
import dev.anvil.standalone.setting.BackupSettings;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates a backup whenever the newest one is too old. Several nodes may have the same schedule. */
public final class BackupSchedule implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final String NAME = "backup";

    /** A backup is also due when all others have become incomplete. */
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

    /** The pause after a failure, because each attempt may read the whole catalogue. */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(30);

    private final DataFolder folder;
    private final BackupSettings settings;
    private final RunningServices services;
    private volatile Optional<String> failure = Optional.empty();

    private BackupSchedule(DataFolder folder, BackupSettings settings, RunningServices services) {
        this.services = services;
        this.folder = folder;
        this.settings = settings;
    }

    /** The task needs a ready instance. A node without the role metadata creates no backups. */
    public static BackgroundTask task(UpSettings settings, RunningServices services) {
        BackupSettings backups = settings.backups();
        boolean mayBeDrill = Files.exists(settings.folder().startedFrom());
        if (settings.roles().runs(ServiceRole.METADATA)
                && (backups.place().isPresent() || backups.turnedOff() || mayBeDrill)) {
            return new BackgroundTask(NAME, new BackupSchedule(settings.folder(), backups, services))
                    .hangsAfter(Duration.ofHours(12));
        }
        return new BackgroundTask(NAME, () -> {
            if (backups.place().isPresent()) {
                LOG.warn("This node creates no backups, because it does not have the role metadata");
            }
            return Duration.ZERO;
        });
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }

    @Override
    public Duration run() throws InterruptedException {
        Duration pause = settings.every();
        try {
            pause = Collections.min(List.of(createIfDue(), CHECK_INTERVAL));
            failure = Optional.empty();
        } catch (IOException | SQLException | RuntimeException e) {
            LOG.error("The backup has failed, and will be tried again", e);
            failure = Optional.of(FailureMessage.of(e));
        }
        return Collections.min(List.of(pause, MAX_PAUSE));
    }

    private Duration createIfDue() throws IOException, SQLException, InterruptedException {
        Backups backups = new Backups(BackupVariables.read(folder, System.getenv())
                .ofRunningInstance()
                .within(services));
        if (backups.followOriginal()) {
            return CHECK_INTERVAL;
        }
        if (settings.turnedOff()) {
            backups.endSchedule();
            return Duration.ZERO;
        }
        if (settings.place().isEmpty()) {
            return Duration.ZERO;
        }
        return backups.createIfDue(
                settings.place().get(),
                settings.every(),
                new Backups.Options(settings.keep(), !settings.catalogueOnly()));
    }
}
