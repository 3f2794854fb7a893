package dev.anvil.postgres.backup;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/** Backups in a folder. */
record BackupFolder(Path folder) implements BackupPlace {
    @Override
    public String address() {
        return folder.toString();
    }

    @Override
    public Map<BackupName, Long> list() throws IOException {
        Map<BackupName, Long> sizes = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(existing())) {
            for (Path file : files) {
                BackupName.ofFile(file.getFileName().toString())
                        .ifPresent(name -> sizes.put(name, file.toFile().length()));
            }
        }
        return sizes;
    }

    @Override
    public void write(BackupName name, long estimatedBytes, Source source)
            throws IOException, SQLException, InterruptedException {
        Path partial = partial(name);
        // After a hang, the catalogue has forgotten this backup, so no later one would delete the file.
        try (Closeable _ = () -> Files.deleteIfExists(partial)) {
            try (OutputStream out = Files.newOutputStream(partial, StandardOpenOption.CREATE_NEW)) {
                source.writeTo(out);
            }
            try (FileChannel written = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            DurableFile.move(partial, folder.resolve(name.file()));
        }
    }

    @Override
    public InputStream read(BackupName name) throws IOException {
        return Files.newInputStream(folder.resolve(name.file()));
    }

    @Override
    public void delete(BackupName name) throws IOException {
        Files.deleteIfExists(partial(name));
        Files.deleteIfExists(folder.resolve(name.file()));
    }

    private Path partial(BackupName name) {
        return existing().resolve(name.file() + ".partial");
    }

    /** The folder is never created, because it would be on the wrong disk if its own is not mounted. */
    private Path existing() {
        if (!Files.isDirectory(folder)) {
            throw new CommandFailure("the folder " + folder + " does not exist: create it, or mount its disk");
        }
        return folder;
    }
}
