package dev.anvil.postgres.server;

import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.util.FileSystemUtils;

/**
 * One run of the server of a member of the catalogue. It always starts as a standby, and does not restart after a
 * crash, because a former primary would show commits that no standby has confirmed.
 */
public final class MemberPostgres {
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    /** A primary with a nearly full disk accepts additions while it hands over, because SDKs do not retry 507. */
    private static final Duration TIME_FOR_HANDOVER = Duration.ofSeconds(10);

    /**
     * The kept log lets a standby that was a little behind follow a new primary, which had no slot for it. Recycled
     * segments would remain long after heavy writes. A promotion renames all of them, and pg_rewind fetches them.
     */
    private static final String KEPT_LOG = "wal_keep_size = 128MB\nwal_recycle = off\n";

    private final PostgresTools tools;
    private final PrimarySettingsFile settings;
    private final SpaceReserve reserve;
    private final SpaceMonitor space;
    private final Standby standby;

    /** Returns when the server accepts connections. It may not have replayed its whole log by then. */
    public MemberPostgres(PostgresTools tools, int port, StandbySettings standbys)
            throws IOException, InterruptedException {
        this.tools = tools;
        PostgresFolder folder = tools.folder();
        EmbeddedPostgres.requireVersion(folder);
        reserve = new SpaceReserve(folder.reserve(), Files.getFileStore(folder.root())::getUsableSpace);
        reserve.prepareStart();
        DurableFile.write(folder.memberMark(), "");
        // The slots of a former primary would keep its log for ever.
        Path slots = folder.data().resolve("pg_replslot");
        FileSystemUtils.deleteRecursively(slots);
        Files.createDirectory(slots);
        boolean full = SpaceMonitor.isFull(reserve);
        settings = new PrimarySettingsFile(tools, port, reserve, full, standbys);
        standby = new Standby(
                tools,
                lines -> settings.writeAsStandby(KEPT_LOG + lines),
                Optional.empty(),
                List.of("port=" + port, "restart_after_crash=off"));
        space = new SpaceMonitor(reserve, full, TIME_FOR_HANDOVER, settings::setFull);
        space.start();
    }

    /** The processes of the server apply the settings shortly afterwards. */
    public void configure(StandbySettings standbys) throws IOException, InterruptedException {
        settings.setStandbys(standbys);
    }

    public Standby standby() {
        return standby;
    }

    public boolean isFull() {
        return space.isFull();
    }

    /** A disk that counts as full usually still has room for a segment of the log, at least from its reserve. */
    public boolean hasRoomForSegment() throws IOException {
        return reserve.hasRoomForSegment();
    }

    /** Does not touch the disk, which may hang. */
    public void kill() {
        PostgresTools.kill(standby.process());
        space.close();
    }

    /** A primary first sends its log to the connected standbys. It is killed if it does not end within the limit. */
    public void stop(Duration limit) throws IOException, InterruptedException {
        try {
            if (tools.folder().process().isPresent()) {
                tools.run(
                        limit,
                        "",
                        "pg_ctl",
                        "stop",
                        "-m",
                        "fast",
                        "--no-wait",
                        "-D",
                        tools.folder().data().toString());
                boolean _ = PostgresTools.awaitEnd(standby.process(), limit);
            }
        } finally {
            kill();
        }
    }

    /** Ends any server in this folder, also that of an instance that was killed, so that its files can be changed. */
    public static void killAny(PostgresFolder folder) throws IOException, InterruptedException {
        Optional<ProcessHandle> server = folder.process();
        if (server.isPresent()) {
            PostgresTools.kill(server.get());
            if (!PostgresTools.awaitEnd(server.get(), KILL_TIMEOUT)) {
                throw new IOException(
                        "PostgreSQL does not stop: process " + server.get().pid());
            }
        }
        Files.deleteIfExists(folder.processFile());
    }
}
