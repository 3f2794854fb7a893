package dev.anvil.postgres.server;

import dev.anvil.model.DurableFile;
import dev.anvil.model.EphemeralMode;
import java.io.IOException;

/** The generated settings of the primary. Thread-safe. */
final class PrimarySettingsFile {
    /** On a full disk, the write-ahead log uses as little space as possible, which makes writes slower. */
    private static final String SMALL_LOG = "\nmax_wal_size = 64MB\nmin_wal_size = 32MB";

    private static final String NO_SYNCS = "\nfsync = off\nfull_page_writes = off\nwal_init_zero = off";

    private static final long MIN_KEPT_LOG_MEGABYTES = 64;
    private static final long MAX_KEPT_LOG_MEGABYTES = 64 << 10;

    private final PostgresTools tools;
    private final int port;
    private final SpaceReserve reserve;

    /** Computed once, because a running server cannot resize its buffers. */
    private final String sizes;

    private boolean full;
    private StandbySettings standbys;
    private String asStandby = "";

    PrimarySettingsFile(PostgresTools tools, int port, SpaceReserve reserve, boolean full, StandbySettings standbys) {
        this.tools = tools;
        this.port = port;
        this.reserve = reserve;
        this.sizes = ServerSizing.settingsFor(tools.folder());
        this.full = full;
        this.standbys = standbys;
    }

    synchronized void setFull(boolean nowFull) throws IOException, InterruptedException {
        full = nowFull;
        write();
        tools.reload();
    }

    synchronized void setStandbys(StandbySettings settings) throws IOException, InterruptedException {
        standbys = settings;
        write();
        tools.reload();
    }

    /** Writes the file with further lines, for a server that can be a standby itself. */
    synchronized void writeAsStandby(String lines) throws IOException {
        asStandby = lines;
        write();
    }

    synchronized void write() throws IOException {
        long quarterOfFreeMegabytes = (reserve.available() >> 20) / 4;
        DurableFile.write(tools.folder().settings(), """
            # Generated at every start. Put your own settings into postgresql.conf, after the line that includes this
            # file.
            %s
            port = %d
            synchronous_commit = on
            synchronous_standby_names = '%s'
            # A standby that falls further behind is copied again, so that its log cannot fill this disk.
            max_slot_wal_keep_size = %dMB
            log_line_prefix = '%%m [%%p] '
            anvil.location = '%s'
            # Metadata services refuse additions while this is on.
            anvil.disk_full = %s
            %s""".formatted(
                        EmbeddedPostgres.COMMON_SETTINGS + sizes + (EphemeralMode.isEnabled() ? NO_SYNCS : ""),
                        port,
                        standbys.synchronousNames(),
                        Math.clamp(quarterOfFreeMegabytes, MIN_KEPT_LOG_MEGABYTES, MAX_KEPT_LOG_MEGABYTES),
                        standbys.location().replace("\\", "\\\\").replace("'", "''"),
                        full || standbys.full() ? "on" + SMALL_LOG : "off" + (standbys.smallLog() ? SMALL_LOG : ""),
                        asStandby));
    }
}
