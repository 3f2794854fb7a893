package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.Output;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ObjectEntry;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "get",
        description =
                "Download an object. The file appears when it is complete; after an interruption the same command continues.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  anvil object get photos/2026/cat.jpg",
            "  anvil object get backups/mydb.sql - | psql mydb"
        })
final class GetObject implements Callable<Integer> {
    private static final String STANDARD_OUTPUT = "-";
    private static final int BUFFER_BYTES = 1 << 20;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final Output output = new Output();

    @Parameters(
            index = "0",
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object to download.")
    private ObjectReference source = new ObjectReference("", "");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A file or folder, or - for standard output (default: the last part of the key, in the current folder).")
    private @Nullable String target;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (STANDARD_OUTPUT.equals(target)) {
            try (OutputStream out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_BYTES)) {
                download(out);
            }
            return 0;
        }
        Path file = targetFile();
        ObjectEntry entry;
        try (GatewayConnection server = connection.open()) {
            entry = server.objects().head(source.bucket(), source.key());
            Path partial = file.resolveSibling("." + file.getFileName() + "." + entry.etag() + ".part");
            try (ProgressBar progress = ProgressBar.of(source.key(), entry.size())) {
                resume(server, entry, partial, progress);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
        output.show(entry, () -> file + "  " + new HumanReadableBytes(entry.size()));
        return 0;
    }

    /** Resumes an interrupted download if the partial file belongs to the same version. */
    private void resume(GatewayConnection server, ObjectEntry entry, Path partial, ProgressBar progress)
            throws IOException, InterruptedException {
        long offset = Files.exists(partial) ? Files.size(partial) : 0;
        if (offset > entry.size()) {
            Files.delete(partial);
            offset = 0;
        }
        progress.accept(offset);
        if (offset == entry.size() && offset > 0) {
            return;
        }
        ObjectEntry fetched;
        try (OutputStream out = new BufferedOutputStream(
                Files.newOutputStream(partial, StandardOpenOption.CREATE, StandardOpenOption.APPEND), BUFFER_BYTES)) {
            fetched = server.objects().get(source.bucket(), source.key(), offset, out, progress);
        }
        if (!fetched.etag().equals(entry.etag())) {
            Files.delete(partial);
            throw new ClientFailure("the object was overwritten during the download: run the same command again");
        }
    }

    private ObjectEntry download(OutputStream out) throws IOException, InterruptedException {
        try (GatewayConnection server = connection.open();
                ProgressBar progress = ProgressBar.of(source.key(), -1)) {
            return server.objects().get(source.bucket(), source.key(), 0, out, progress);
        }
    }

    private Path targetFile() {
        String fileName = source.key()
                .substring(source.key().lastIndexOf('/', source.key().length() - 2) + 1);
        if (target == null) {
            return Path.of(fileName);
        }
        return Files.isDirectory(Path.of(target)) ? Path.of(target, fileName) : Path.of(target);
    }
}
