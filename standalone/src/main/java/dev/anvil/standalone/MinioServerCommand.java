package dev.anvil.standalone;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.standalone.setting.MinioVariables;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code up} with the command line and the variables of MinIO, for containers and scripts that were written for it. */
@Command(
        name = "server",
        mixinStandardHelpOptions = true,
        description = "Start all services like `up`, with the arguments and environment variables of `minio server`.",
        footer = {
            "",
            "Variables: MINIO_ROOT_USER, MINIO_ROOT_PASSWORD, MINIO_SITE_REGION, MINIO_DOMAIN, MINIO_SERVER_URL,",
            "MINIO_BROWSER=off, MINIO_ADDRESS, MINIO_CONSOLE_ADDRESS, MINIO_VOLUMES, MINIO_DEFAULT_BUCKETS, and those of",
            "`anvil up`. Secrets may be in files: MINIO_ROOT_USER_FILE, MINIO_ROOT_PASSWORD_FILE.",
            "The user and password apply to a new data folder. Without them, an access key is generated."
        })
final class MinioServerCommand implements Callable<Integer> {
    private static final String S3 = "HTTP_BIND_ADDR";
    private static final String CONSOLE = "CONSOLE_BIND_ADDR";

    @Parameters(
            paramLabel = "DIR",
            arity = "0..*",
            description = "The data folder (default: MINIO_VOLUMES, or else as for `anvil up`).")
    private List<String> folders = List.of();

    @Option(
            names = "--address",
            paramLabel = "[HOST]:PORT",
            description = "The address of S3 (default: MINIO_ADDRESS, or else :9000 on all interfaces).")
    private @Nullable String address;

    @Option(
            names = "--console-address",
            paramLabel = "[HOST]:PORT",
            description = "The address of the web console (default: MINIO_CONSOLE_ADDRESS, or else :9001 on all"
                    + " interfaces).")
    private @Nullable String consoleAddress;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.putAll(MinioVariables.translate(System.getenv()));
        // As with MinIO, the addresses apply to this start only, so they are passed as variables.
        Optional.ofNullable(address(address, environment.get("MINIO_ADDRESS")))
                .ifPresent(s3 -> environment.put(S3, s3));
        Optional.ofNullable(address(consoleAddress, environment.get("MINIO_CONSOLE_ADDRESS")))
                .filter(_ -> !UpSettings.OFF.equals(environment.get(CONSOLE)))
                .ifPresent(console -> environment.put(CONSOLE, console));
        UpOptions options = new UpOptions(folder(environment), Map.of(S3, "0.0.0.0:9000", CONSOLE, "0.0.0.0:9001"));
        return UpCommand.run(UpCommand.readSettings(options, environment), Optional.empty(), false);
    }

    private Path folder(Map<String, String> environment) {
        String folder = folders.isEmpty() ? environment.getOrDefault("MINIO_VOLUMES", "") : String.join(" ", folders);
        throwIf(
                folder.matches(".*([\\s{]|://).*"),
                "DIR",
                folder,
                "give one folder for the catalogue, and the disks in ANVIL_DRIVES, such as /mnt/d{1...6}. A cluster"
                        + " needs `anvil up`");
        return folder.isEmpty() ? DataFolder.defaultPath(environment) : Path.of(folder);
    }

    /** Returns null if the address is not set. Without a host, it stands for all interfaces. */
    private static @Nullable String address(@Nullable String option, @Nullable String variable) {
        String address = option == null ? variable : option;
        return address != null && address.startsWith(":") ? "0.0.0.0" + address : address;
    }
}
