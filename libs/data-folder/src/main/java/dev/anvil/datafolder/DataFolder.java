package dev.anvil.datafolder;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.DriveList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The data folder of an instance and the paths of its files. */
public record DataFolder(Path root) {
    public static final String VARIABLE = "ANVIL_DATA";

    /** A node that stops may begin a warning in its {@link #log} with these words. {@code anvil down} repeats it. */
    public static final String OUTAGE_WARNING = "The cluster still needs this node";

    private static final String DEFAULT_PATH = "./anvil-data";

    /** The default data folder as the default value of a picocli option. */
    public static final String DEFAULT = "${env:" + VARIABLE + ":-" + DEFAULT_PATH + "}";

    public DataFolder {
        root = root.toAbsolutePath().normalize();
    }

    /** The data folder that is used if none is given. */
    public static Path defaultPath(Map<String, String> environment) {
        return Path.of(environment.getOrDefault(VARIABLE, DEFAULT_PATH));
    }

    /** The variables of {@link #env()}, the secrets and the database URLs. Exists only while the instance is ready. */
    public Path nodeEnv() {
        return root.resolve("node.env");
    }

    /** The addresses and the administrator's access key, for clients. Exists only while the instance is ready. */
    public Path env() {
        return root.resolve("anvil.env");
    }

    /** The process id. Exists only while the instance is ready. */
    public Path pid() {
        return root.resolve("anvil.pid");
    }

    /** Locked by the running process, also during its start and shutdown. */
    public Path lock() {
        return root.resolve("anvil.lock");
    }

    /** The number of the folder's format; see {@link DataFolderFormat}. */
    public Path format() {
        return root.resolve("anvil.format");
    }

    /** Exists when the folder of {@code --seed} has been loaded completely. */
    public Path seeded() {
        return root.resolve("anvil.seeded");
    }

    /** Exists only in the temporary folder of {@code anvil up --ephemeral}. */
    public Path ephemeralMark() {
        return root.resolve("anvil.ephemeral");
    }

    /** Refuses a command that would make other machines or lasting data depend on an ephemeral store. */
    public void requireNotEphemeral() {
        if (Files.exists(ephemeralMark())) {
            throw new CommandFailure(root + " belongs to an ephemeral store, which keeps nothing: this command needs a"
                    + " store that was started without --ephemeral");
        }
    }

    /** Secrets created by the first start. Without this file, the user secrets in the database cannot be decrypted. */
    public Path secrets() {
        return root.resolve("secrets.env");
    }

    /** Options of earlier starts, and the settings of a joined cluster. */
    public Path settings() {
        return root.resolve("settings.env");
    }

    /** Locked while the settings are changed. */
    public Path settingsLock() {
        return root.resolve(".settings.lock");
    }

    /** The settings with which the running instance has started, and their origins. */
    public Path startedSettings() {
        return root.resolve(".settings.started");
    }

    /** The URLs of the databases after a move to a PostgreSQL server. The included one is then not started. */
    public Path databases() {
        return root.resolve("databases.env");
    }

    /** The invitations of other machines that are still valid, one file each. */
    public Path invitations() {
        return root.resolve("invitations");
    }

    /** The addresses of the services. Exists only while the instance is ready. */
    public Path services() {
        return root.resolve("services.env");
    }

    public Path log() {
        return root.resolve("anvil.log");
    }

    /**
     * Contains the id of the process that restarts a detached instance after a crash. Deleting the file disables the
     * restart.
     */
    public Path supervisor() {
        return root.resolve("anvil.supervisor");
    }

    /** If it exists when the instance stops, the supervisor starts the instance again. */
    public Path restart() {
        return root.resolve("anvil.restart");
    }

    /** Heap dumps of processes that ran out of memory. */
    public Path dumps() {
        return root.resolve("dumps");
    }

    /** The terminal output of a detached instance. */
    public Path console() {
        return root.resolve("anvil.out");
    }

    public Path postgres() {
        return root.resolve("postgres");
    }

    /** The output of PostgreSQL's standbys. It is not on their drives, so that it tells why one has failed. */
    public Path standbyLog() {
        return postgres().resolve("standbys.log");
    }

    /** Exists after a start has shown the encryption key. */
    public Path keyShown() {
        return root.resolve("key.shown");
    }

    /** The server into which a backup is restored. It is within the folder of PostgreSQL, which may be a mount. */
    public Path restoring() {
        return postgres().resolve("restoring");
    }

    /** Exists if the store was started from a backup, and names it. */
    public Path startedFrom() {
        return root.resolve("started-from-backup");
    }

    /** A data folder with the temporary servers from which a backup is read, and in which it is tested. */
    public Path backupTest() {
        return root.resolve("backup-test");
    }

    public Path drives() {
        return root.resolve("drives");
    }

    /** Exists after the first start with drives. It is beside them, so that it is visible if no disk is mounted. */
    public Path drivesUsed() {
        return root.resolve("drives.used");
    }

    /** Returns how many drives the last start had, or 0 if that is unknown. Their folders may be gone since. */
    public int usedDriveCount() {
        try {
            String count = Files.isReadable(drivesUsed())
                    ? Files.readString(drivesUsed(), StandardCharsets.ISO_8859_1)
                            .strip()
                    : "";
            return count.matches("[0-9]{1,3}") ? Integer.parseInt(count) : 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<Path> drives(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> drives().resolve("drive-" + number))
                .toList();
    }

    /** The file of the {@link DriveList}. It exists once the drives are not simply the numbered folders. */
    public Path driveList() {
        return root.resolve("drives.list");
    }

    /** Returns the drives of the last start, with the changes since. */
    public DriveList knownDrives() {
        return (Files.isDirectory(root) ? DriveList.read(driveList()) : Optional.<DriveList>empty())
                .orElseGet(() -> DriveList.of(numberedDrives()));
    }

    public List<Path> existingDrives() {
        return knownDrives().folders();
    }

    /** Writes the list, unless the numbered folders say the same. */
    public void remember(DriveList list) throws IOException {
        if (Files.exists(driveList())
                || !list.folders().equals(drives(list.folders().size()))) {
            list.write(driveList());
        }
    }

    private List<Path> numberedDrives() {
        String[] names = drives().toFile().list((_, name) -> name.matches("drive-[0-9]+"));
        return Stream.of(names == null ? new String[0] : names)
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .map(drives()::resolve)
                .toList();
    }

    /** The key of this node, and the nodes that are drained or lost. */
    public Path membership() {
        return root.resolve("membership");
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
