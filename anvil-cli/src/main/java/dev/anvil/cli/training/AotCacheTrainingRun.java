package dev.anvil.cli.training;

import dev.anvil.cli.AnvilCli;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InstanceVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Executes the most frequent commands once, while the JVM records its AOT cache (<a
 * href="https://openjdk.org/jeps/514">JEP 514</a>). The script {@code anvil} starts it.
 */
public final class AotCacheTrainingRun {
    private static final List<String> COMMANDS = List.of(
            "status",
            "ls",
            "ls bucket",
            "find bucket --tag a=b",
            "du bucket",
            "ls bucket --json",
            "status --json",
            "ls --versions bucket --json",
            "cp s3://bucket/a FOLDER/",
            "cp FOLDER/a s3://bucket/",
            "cp -r FOLDER s3://bucket",
            "sync s3://bucket FOLDER --delete",
            "mv s3://bucket/a s3://bucket/b",
            "share bucket/a",
            "rm bucket/a",
            "rm -r bucket",
            "object head bucket/a",
            "mb bucket",
            "snapshot list bucket",
            "admin tenants list",
            "admin audit");

    private AotCacheTrainingRun() {}

    /** The argument is a folder for temporary files, which the caller deletes. */
    public static void main(String[] arguments) throws IOException {
        System.exit(run(Path.of(arguments[0])) ? 0 : 1);
    }

    /** Returns whether all commands have succeeded. */
    public static boolean run(Path folder) throws IOException {
        Files.createDirectories(folder);
        boolean succeeded = execute("help") && execute("version");
        DataFolder data = new DataFolder(folder);
        Files.writeString(data.pid(), "");
        try (AotTrainingStubServer server = new AotTrainingStubServer();
                InstanceLock _ = InstanceLock.acquire(data).orElseThrow()) {
            new EnvFile(Map.of(
                            InstanceVariables.ENDPOINT,
                            server.endpoint(),
                            InstanceVariables.MANAGEMENT,
                            server.endpoint(),
                            InstanceVariables.ACCESS_KEY_ID,
                            "training",
                            InstanceVariables.SECRET_ACCESS_KEY,
                            "training"))
                    .write(data.env());
            for (String command : COMMANDS) {
                succeeded &= execute(Stream.concat(
                                Stream.of(command.split(" "))
                                        .map(word -> word.replace(
                                                "FOLDER",
                                                folder.resolve("files").toString())),
                                Stream.of("--data", folder.toString()))
                        .toArray(String[]::new));
            }
        }
        return succeeded;
    }

    private static boolean execute(String... arguments) {
        return AnvilCli.execute(arguments) == 0;
    }
}
