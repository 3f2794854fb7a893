package dev.anvil.standalone;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.standalone.output.ReadyMessage;
import dev.anvil.standalone.process.SelfLauncher;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Starts this program again without {@code --detach}, in its own session so that it survives the terminal, and shows
 * its output until it is ready. A small shell script restarts it after a crash.
 */
final class DetachedProcessLauncher {
    private static final long POLL_INTERVAL_MILLIS = 100;

    private static final String DETACHED_PROPERTY = "anvil.detached";

    private static final String SUPERVISOR_SCRIPT = "supervise.sh";

    /** The script {@code anvil} puts this before the options that are meant for the waiting JVM only. */
    private static final String OWN_OPTIONS_MARK = "-Danvil.detaching";

    /** The exit code of the previous process, set by the supervisor when it restarts the instance. */
    private static final String LAST_EXIT_VARIABLE = "ANVIL_LAST_EXIT";

    private final DataFolder folder;
    private final List<String> arguments;
    private final PrintStream out;
    private final StringBuilder printed = new StringBuilder();

    DetachedProcessLauncher(DataFolder folder, List<String> arguments, PrintStream out) {
        this.folder = folder;
        this.arguments = List.copyOf(arguments);
        this.out = out;
    }

    /** Returns whether this process is the detached instance, which has no terminal. */
    static boolean isDetached() {
        return Boolean.getBoolean(DETACHED_PROPERTY);
    }

    /** Returns the exit code of the crashed process that this one replaces, if any. */
    static Optional<String> lastExit() {
        return Optional.ofNullable(System.getenv(LAST_EXIT_VARIABLE)).filter(code -> !code.isEmpty());
    }

    int await() throws IOException, InterruptedException {
        Files.createDirectories(folder.root());
        // A file left by a killed start must not signal that this one is ready.
        Files.deleteIfExists(folder.pid());
        Files.deleteIfExists(folder.env());
        Files.deleteIfExists(folder.nodeEnv());
        Files.deleteIfExists(folder.console());
        // The output contains a link that signs in to the console once.
        Path console = Files.createFile(
                folder.console(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Process process = new ProcessBuilder(command())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(console.toFile()))
                .start();
        try (RandomAccessFile output = new RandomAccessFile(folder.console().toFile(), "r")) {
            boolean ended = false;
            // The message with the addresses follows when the port of the console is open.
            while (!ended && !(Files.exists(folder.pid()) && ReadyMessage.isIn(printed.toString()))) {
                ended = process.waitFor(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
                printNewOutput(output);
            }
            if (ended) {
                if (process.exitValue() == 0) {
                    throw new CommandFailure("anvil was stopped before it was ready: see " + folder.console());
                }
                return process.exitValue();
            }
            printRemainingOutput(process, output);
        }
        return 0;
    }

    /** The file that signals readiness may appear shortly before or after the last lines of output. */
    private void printRemainingOutput(Process process, RandomAccessFile output)
            throws IOException, InterruptedException {
        long before = -1;
        while (before != output.getFilePointer() && process.isAlive()) {
            before = output.getFilePointer();
            boolean _ = process.waitFor(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            printNewOutput(output);
        }
        out.println("Running in the background as process "
                + Files.readString(folder.pid()).strip() + "; `" + InvokedCommandName.asTyped() + " down"
                + UpCommand.dataOption(folder)
                + "` stops it.");
    }

    private void printNewOutput(RandomAccessFile output) throws IOException {
        byte[] bytes = new byte[(int) (output.length() - output.getFilePointer())];
        output.readFully(bytes);
        // An unfinished line is read again with its end.
        int length = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
        output.seek(output.getFilePointer() - bytes.length + length);
        String text = new String(bytes, 0, length, StandardCharsets.UTF_8);
        printed.append(text);
        out.print(Files.exists(folder.env()) ? withSecrets(text, EnvFile.read(folder.nodeEnv())) : text);
        out.flush();
    }

    /** The instance only says where its secrets are, because people pass its output on when they ask for help. */
    String withSecrets(String text, EnvFile instance) throws IOException {
        String key = InstanceVariables.SECRET_ENCRYPTION_KEY;
        if (text.contains(key + ", which ")) {
            DurableFile.write(folder.keyShown(), "");
        }
        return text.replace(
                        key + ", which is in " + folder.secrets(),
                        key + "=" + instance.get(key).orElseThrow())
                .replace(
                        ReadyMessage.HIDDEN_SECRET,
                        instance.get(InstanceVariables.SECRET_ACCESS_KEY).orElse(ReadyMessage.HIDDEN_SECRET));
    }

    private static String supervisorScript() throws IOException {
        try (InputStream script = DetachedProcessLauncher.class.getResourceAsStream(SUPERVISOR_SCRIPT)) {
            return new String(Objects.requireNonNull(script, SUPERVISOR_SCRIPT).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private List<String> command() throws IOException {
        List<String> command = new ArrayList<>(SelfLauncher.inOwnSession());
        List<String> options = new ArrayList<>(SelfLauncher.ownJvmOptions().stream()
                .takeWhile(option -> !option.equals(OWN_OPTIONS_MARK))
                .toList());
        options.add("-D" + DETACHED_PROPERTY + "=true");
        if (Files.exists(folder.ephemeralMark())) {
            // A crash deletes the folder, so there is nothing to restart.
            options.add("-D" + EphemeralStart.FOLDER_PROPERTY + "=" + folder);
        } else {
            command.addAll(List.of("/bin/sh", "-c", supervisorScript(), "anvil-supervisor", folder.toString()));
        }
        command.addAll(new SelfLauncher(StandaloneApplication.class)
                .command(
                        options,
                        arguments.stream()
                                .filter(argument -> !argument.equals(UpCommand.DETACH))
                                .toList()));
        return command;
    }
}
