package dev.anvil.standalone.process;

import dev.anvil.datafolder.DataFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A shell that deletes the folder of an ephemeral instance when it is closed, or when this process ends in any way. */
public final class FolderRemover implements AutoCloseable {
    private static final String SCRIPT = "remove-folder.sh";

    private final DataFolder folder;
    private final Process shell;

    public FolderRemover(DataFolder folder) throws IOException {
        List<String> command = new ArrayList<>(SelfLauncher.inOwnSession());
        try (InputStream script = Objects.requireNonNull(FolderRemover.class.getResourceAsStream(SCRIPT), SCRIPT)) {
            String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            command.addAll(List.of("/bin/sh", "-c", text, "anvil-remover", folder.toString()));
        }
        this.folder = folder;
        this.shell = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Returns when the folder is deleted. The script limits its attempts. */
    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        if (shell.onExit().join().exitValue() != 0) {
            throw new IOException("cannot delete the temporary folder " + folder + ": delete it by hand");
        }
    }
}
