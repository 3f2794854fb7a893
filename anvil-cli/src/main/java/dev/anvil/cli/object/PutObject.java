package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import dev.anvil.cli.argument.SizeLimitArgument;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.Output;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.UploadedPartSummary;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "put",
        description =
                "Upload a file. Large files are uploaded in parallel parts; after an interruption the same command continues.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  anvil object put cat.jpg photos/2026/cat.jpg",
            "  pg_dump mydb | anvil object put - backups/mydb.sql"
        })
final class PutObject implements Callable<Integer> {
    private static final String STANDARD_INPUT = "-";
    private static final int MAX_PARALLEL = 32;
    private static final String DEFAULT_CONTENT_TYPE = "application/octet-stream";

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    private final Output output = new Output();

    @Parameters(index = "0", paramLabel = "FILE", description = "The file to upload, or - for standard input.")
    private String source = "";

    @Parameters(
            index = "1",
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object to create.")
    private ObjectReference target = new ObjectReference("", "");

    @Option(
            names = "--content-type",
            paramLabel = "TYPE",
            description = "The content type (default: derived from the name of the file).")
    private @Nullable String contentType;

    @Option(
            names = "--part-size",
            paramLabel = "SIZE",
            defaultValue = "16MiB",
            converter = SizeLimitArgument.class,
            description =
                    "The size of a part; files of at least two parts are uploaded in parts (default: ${DEFAULT-VALUE}).")
    private OptionalLong partBytes = OptionalLong.empty();

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "4",
            description = "The number of parallel uploads of parts (default: ${DEFAULT-VALUE}).")
    private int parallel;

    private record Stored(String bucket, String key, String etag) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        long partSize = Math.max(UploadPlan.MIN_PART_BYTES, partBytes.orElse(Long.MAX_VALUE / 4));
        if (!source.equals(STANDARD_INPUT) && Files.size(Path.of(source)) >= 2 * partSize) {
            return uploadInParts(new UploadPlan(Files.size(Path.of(source)), partSize));
        }
        boolean fromStandardInput = source.equals(STANDARD_INPUT);
        OptionalLong length = fromStandardInput ? OptionalLong.empty() : OptionalLong.of(Files.size(Path.of(source)));
        Stored stored;
        try (InputStream body =
                        fromStandardInput ? new BufferedInputStream(System.in) : Files.newInputStream(Path.of(source));
                GatewayConnection server = connection.open();
                ProgressBar progress = ProgressBar.of(target.key(), length.orElse(-1))) {
            String etag = server.objects().put(target.bucket(), target.key(), body, length, type(), progress);
            stored = new Stored(target.bucket(), target.key(), etag);
        }
        output.show(
                stored,
                () -> target
                        + (length.isPresent() ? "  " + new HumanReadableBytes(length.getAsLong()) : "")
                        + "  etag " + stored.etag());
        return 0;
    }

    private Integer uploadInParts(UploadPlan plan) throws IOException, InterruptedException {
        Path file = Path.of(source);
        ResumableUploads resumableUploads = new ResumableUploads(System.getenv());
        Stored stored;
        try (GatewayConnection server = connection.open();
                ProgressBar progress = ProgressBar.of(target.key(), plan.size())) {
            Path entry = resumableUploads.entry(server.address(), target, file, plan);
            ParallelUpload upload = new ParallelUpload(
                    server.objects(), target, file, plan, Math.clamp(parallel, 1, MAX_PARALLEL), progress);
            Optional<String> savedId = resumableUploads.find(entry);
            Optional<Map<Integer, UploadedPartSummary>> uploadedParts = savedId.flatMap(upload::uploadedParts);
            String uploadId = uploadedParts.isPresent()
                    ? savedId.orElseThrow()
                    : server.objects().beginUpload(target.bucket(), target.key(), type());
            resumableUploads.save(entry, uploadId);
            stored = new Stored(target.bucket(), target.key(), upload.run(uploadId, uploadedParts.orElse(Map.of())));
            resumableUploads.delete(entry);
        }
        output.show(stored, () -> target + "  " + new HumanReadableBytes(plan.size()) + "  etag " + stored.etag());
        return 0;
    }

    private String type() {
        if (contentType != null) {
            return contentType;
        }
        String name = source.equals(STANDARD_INPUT) ? target.key() : source;
        return Optional.ofNullable(URLConnection.guessContentTypeFromName(name)).orElse(DEFAULT_CONTENT_TYPE);
    }
}
