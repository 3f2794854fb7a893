package dev.anvil.cli.admin;

import dev.anvil.cli.connection.S3Profile;
import dev.anvil.cli.minio.MinioImport;
import dev.anvil.cli.minio.MinioImport.Mode;
import dev.anvil.client.AdminClient;
import dev.anvil.client.CaFile;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import-minio",
        description =
                "Move from MinIO: copy users, access keys, policies, and all buckets with their settings and versions.",
        footer = {
            "",
            "Example:",
            "  export MINIO_ROOT_USER=... MINIO_ROOT_PASSWORD=...",
            "  anvil admin import-minio http://127.0.0.1:9000           # while clients run",
            "  anvil admin import-minio http://127.0.0.1:9000 --finish  # after clients stop",
            "",
            "MinIO is only read, except with --back. Interrupt and repeat the command at any time: it compares",
            "everything and copies what is different. The exit code is 1 if something could not be copied."
        })
final class ImportMinioCommand implements Callable<Integer> {
    private static final class ModeOption {
        @Option(
                names = "--finish",
                description = "Copy the last differences and end the import. The applications must be stopped.")
        private boolean finish;

        @Option(
                names = "--again",
                description =
                        "Also import buckets that exist in Anvil already. Objects that exist only in Anvil are deleted.")
        private boolean again;

        @Option(
                names = "--back",
                description = "Copy objects that were written to Anvil back to MinIO. Nothing is deleted there.")
        private boolean back;

        Mode mode() {
            return finish ? Mode.FINISH : again ? Mode.AGAIN : back ? Mode.BACK : Mode.COPY;
        }
    }

    @Mixin
    private final AdminCommandMixin admin = new AdminCommandMixin();

    @Parameters(paramLabel = "URL", description = "The address of MinIO, for example http://127.0.0.1:9000.")
    private URI address = URI.create("");

    @ArgGroup
    private ModeOption mode = new ModeOption();

    @Option(names = "--without-missing", description = "With --finish: end the import although versions are missing.")
    private boolean withoutMissing;

    @Option(names = "--bucket", paramLabel = "NAME", description = "Only this bucket. Can be repeated.")
    private List<String> buckets = List.of();

    @Option(
            names = "--drive",
            paramLabel = "DIR",
            description = "A drive of MinIO on this machine, to find objects that it does not list: a/b beside a.")
    private List<Path> drives = List.of();

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            defaultValue = "16",
            description = "Objects that are copied at the same time (default: ${DEFAULT-VALUE}).")
    private int concurrency;

    @Option(
            names = "--minio-region",
            paramLabel = "REGION",
            defaultValue = "${env:MINIO_SITE_REGION:-us-east-1}",
            description = "The region of MinIO (default: MINIO_SITE_REGION, or else us-east-1).")
    private String region = "";

    @Option(
            names = "--minio-ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the CA or the certificate of MinIO.")
    private @Nullable Path caFile;

    @Option(
            names = "--tenant",
            paramLabel = "TENANT",
            defaultValue = "default",
            description = "The tenant that gets the users, that of your access key (default: ${DEFAULT-VALUE}).")
    private String tenant = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (address.getHost() == null
                || address.getScheme() == null
                || !address.getScheme().startsWith("http")) {
            throw new CommandFailure("'" + address + "' is not the address of MinIO, such as http://127.0.0.1:9000");
        }
        if (concurrency < 1) {
            throw new CommandFailure("--concurrency " + concurrency + ": give at least 1");
        }
        S3Profile minio = new S3Profile(
                address,
                region,
                required("MINIO_ROOT_USER"),
                required("MINIO_ROOT_PASSWORD"),
                "",
                caFile == null ? null : new CaFile(caFile));
        Consumer<String> log = System.err::println;
        try (MinioImport copy = new MinioImport(minio, admin.s3(), concurrency, log)) {
            MinioImport.Result result = admin.send(server -> run(copy, server));
            admin.show(result, found -> found.text(mode()));
            return result.isComplete() ? 0 : 1;
        }
    }

    private Mode mode() {
        if (withoutMissing && !mode.finish) {
            throw new CommandFailure("--without-missing is only possible with --finish");
        }
        return withoutMissing ? Mode.FINISH_WITHOUT_MISSING : mode.mode();
    }

    private MinioImport.Result run(MinioImport copy, AdminClient server) throws IOException {
        try {
            return copy.run(mode(), buckets, drives, tenant, server);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static String required(String variable) {
        String value = System.getenv(variable);
        if (value == null || value.isEmpty()) {
            throw new CommandFailure(variable + " is not set: export the name and the password of MinIO's root user as"
                    + " MINIO_ROOT_USER and MINIO_ROOT_PASSWORD");
        }
        return value;
    }
}
