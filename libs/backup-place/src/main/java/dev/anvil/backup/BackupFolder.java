package dev.anvil.backup;

import dev.anvil.backup.BackupPlace.StoredFile;
import dev.anvil.model.CommandFailure;
import java.io.Closeable;
import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/** Backups in a folder. */
record BackupFolder(Path root) implements BackupPlace {
    /** The JDK copies an array through a direct buffer of the same size, which it keeps for the thread. */
    private static final int BYTES_PER_CALL = 1 << 20;

    @Override
    public String address() {
        return root.toString();
    }

    @Override
    public List<StoredFile> list(String folder) throws IOException {
        List<StoredFile> found = new ArrayList<>();
        Path path = resolve(folder);
        if (Files.notExists(path)) {
            return found;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    found.add(describe(folder + file.getFileName()));
                }
            }
        }
        return found;
    }

    private StoredFile describe(String path) {
        File file = root.resolve(path).toFile();
        return new StoredFile(path, file.length(), "", Instant.ofEpochMilli(file.lastModified()));
    }

    @Override
    public StoredFile write(String path, long estimatedBytes, Source source)
            throws IOException, SQLException, InterruptedException {
        Path partial = partial(path);
        // After a hang, the catalogue has forgotten this backup, so no later one would delete the file.
        try (Closeable _ = () -> Files.deleteIfExists(partial)) {
            try (OutputStream out = create(partial)) {
                source.writeTo(out);
            }
            return complete(path);
        }
    }

    @Override
    public StoredFile write(String path, byte[] content, int length) throws IOException {
        Path partial = partial(path);
        try (Closeable _ = () -> Files.deleteIfExists(partial)) {
            try (OutputStream out = create(partial)) {
                for (int from = 0; from < length; from += BYTES_PER_CALL) {
                    out.write(content, from, Math.min(BYTES_PER_CALL, length - from));
                }
            }
            return complete(path);
        }
    }

    /** Replaces what a killed write has left, without following it if it is a link. */
    private OutputStream create(Path file) throws IOException {
        createFolder(Objects.requireNonNull(file.getParent()));
        Files.deleteIfExists(file);
        return new FilterOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    // "No space left on device" does not say which.
                    throw new IOException("cannot write to " + root + ": " + e.getMessage(), e);
                }
            }
        };
    }

    private void createFolder(Path folder) throws IOException {
        if (!folder.equals(root) && !Files.isDirectory(folder)) {
            Path parent = Objects.requireNonNull(folder.getParent());
            createFolder(parent);
            Files.createDirectories(folder);
            sync(parent);
        }
    }

    private StoredFile complete(String path) throws IOException {
        Path file = resolve(path);
        sync(partial(path));
        Files.move(partial(path), file, StandardCopyOption.ATOMIC_MOVE);
        sync(Objects.requireNonNull(file.getParent()));
        return describe(path);
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public byte[] read(String path, String version, long offset, int length) throws IOException {
        if (!Files.isRegularFile(resolve(path), LinkOption.NOFOLLOW_LINKS)) {
            // To open a named pipe would block the thread.
            throw new NoSuchFileException(resolve(path).toString());
        }
        try (FileChannel file = FileChannel.open(resolve(path), StandardOpenOption.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.position() < length) {
                bytes.limit(Math.min(length, bytes.position() + BYTES_PER_CALL));
                if (file.read(bytes, offset + bytes.position()) < 0) {
                    return Arrays.copyOf(bytes.array(), bytes.position());
                }
            }
            return bytes.array();
        }
    }

    @Override
    public boolean delete(String path) throws IOException {
        Files.deleteIfExists(partial(path));
        Files.deleteIfExists(resolve(path));
        return true;
    }

    @Override
    public OptionalLong freeBytes() throws IOException {
        return OptionalLong.of(Files.getFileStore(resolve("")).getUsableSpace());
    }

    private Path partial(String path) {
        return resolve(path + ".partial");
    }

    /** The folder is never created, because it would be on the wrong disk if its own is not mounted. */
    private Path resolve(String path) {
        if (!Files.isDirectory(root)) {
            throw new CommandFailure("the folder " + root + " does not exist: check the path, and mount its disk");
        }
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            Path folder = root.resolve(path.substring(0, slash));
            // The owner of the place could otherwise make Anvil write and delete elsewhere.
            if (Files.isSymbolicLink(folder)) {
                throw new CommandFailure(folder + " is a symbolic link, which Anvil does not follow: remove it");
            }
        }
        return root.resolve(path);
    }
}
