package dev.anvil.cli.admin;

import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.ReplicationInfo;
import java.io.Console;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the replication to other stores. */
@Command(
        name = "replications",
        aliases = "replication",
        description = "Replicate buckets to a second site, which can be Anvil or another S3 store.",
        mixinStandardHelpOptions = true)
final class ReplicationCommands {
    private static final String SECRET = "REPLICATION_SECRET_KEY";

    @Command(
            name = "create",
            description = "Copy all versions of a bucket to another store, and keep copying new ones.",
            mixinStandardHelpOptions = true,
            footer = {
                "",
                "Example:",
                "  anvil admin replications create photos --to https://s3.site-b.example.com --access-key AKIA...",
                "",
                "The command asks for the secret key. Without a terminal it is read from " + SECRET + ".",
                "Use it on both sites, each with the other as the target, to write on both.",
                "To copy everything again, repeat the command. Versions that were deleted for good at the other site",
                "return only with --restore-deleted."
            })
    int create(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "BUCKET", description = "The bucket, which needs versioning.") String bucket,
            @Option(
                            names = "--to",
                            paramLabel = "URL",
                            required = true,
                            description =
                                    "The S3 endpoint of the other store, followed by /BUCKET if the name there differs. The bucket is created if it does not exist.")
                    URI target,
            @Option(
                            names = "--access-key",
                            paramLabel = "ID",
                            required = true,
                            description =
                                    "An access key of the other store with all permissions for the bucket and its objects.")
                    String accessKey,
            @Option(
                            names = "--region",
                            paramLabel = "REGION",
                            defaultValue = "us-east-1",
                            description = "The region of the other store (default: ${DEFAULT-VALUE}).")
                    String region,
            @Option(
                            names = "--restore-deleted",
                            description = "Versions that were deleted for good in the other store return as well.")
                    boolean restoreDeleted) {
        String secretKey = readSecret();
        return admin.run(
                server -> server.putReplication(bucket, target, region, accessKey, secretKey, restoreDeleted),
                replication -> "bucket " + replication.bucket() + " is replicated to " + replication.target()
                        + (replication.sameVersionIds()
                                ? ""
                                : "\nThe other store is not Anvil: copies get ids of their own, and of existing objects only the current version is copied."));
    }

    private static String readSecret() {
        String fromEnvironment = System.getenv(SECRET);
        if (fromEnvironment != null && !fromEnvironment.isBlank()) {
            return fromEnvironment;
        }
        Console console = System.console();
        char[] input = console == null || !console.isTerminal() ? null : console.readPassword("Secret key: ");
        if (input == null || input.length == 0) {
            throw new ClientFailure("the secret key is missing: enter it when asked, or set " + SECRET);
        }
        return new String(input);
    }

    @Command(
            name = "list",
            description = "List the replicated buckets, and how far their replication is behind.",
            mixinStandardHelpOptions = true)
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(AdminServiceClient::replications, ReplicationCommands::text);
    }

    private static String text(List<ReplicationInfo> replications) {
        if (replications.isEmpty()) {
            return "no bucket is replicated";
        }
        Table table = new Table("BUCKET", "TARGET", "TO COPY", "BEHIND", "STATE");
        Instant now = Instant.now();
        for (ReplicationInfo replication : replications) {
            ReplicationInfo.Progress progress = replication.progress();
            if (progress == null) {
                table.row(replication.bucket(), replication.target(), "-", "-", replication.state());
            } else {
                table.row(
                        replication.bucket(),
                        replication.target(),
                        progress.pendingVersions() + (progress.scanning() ? "+" : ""),
                        behind(progress.oldestPending(), now),
                        replication.state());
            }
        }
        return table.render();
    }

    private static String behind(@Nullable Instant oldest, Instant now) {
        if (oldest == null) {
            return "-";
        }
        Duration age = Duration.between(oldest, now);
        return age.toHours() > 0
                ? age.toHours() + " h"
                : age.toMinutes() > 0 ? age.toMinutes() + " min" : Math.max(0, age.toSeconds()) + " s";
    }

    @Command(
            name = "delete",
            description = "Stop the replication of a bucket. Existing copies remain.",
            mixinStandardHelpOptions = true)
    int delete(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "BUCKET", description = "The replicated bucket.") String bucket) {
        return admin.delete(
                bucket, server -> server.deleteReplication(bucket), "bucket " + bucket + " is no longer replicated");
    }
}
