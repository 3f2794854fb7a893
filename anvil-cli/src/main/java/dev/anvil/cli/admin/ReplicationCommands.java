package dev.anvil.cli.admin;

import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.ReplicationProgress;
import dev.anvil.cli.output.Table;
import dev.anvil.client.Listings;
import dev.anvil.client.Replications;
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
        description = "Replicate buckets to other sites, which can be Anvil or other S3 stores.",
        subcommands = ReplicationTargetCommands.class)
final class ReplicationCommands {
    @Command(
            name = "create",
            description = "Copy all versions of a bucket to another store, and keep copying new ones.",
            footer = {
                "",
                "Example:",
                "  anvil admin replications create photos --to https://s3.site-b.example.com \\",
                "    --access-key AKIA...",
                "",
                "The command asks for the secret key, or reads it from " + OtherStoreOptions.SECRET + ".",
                "For several sites, run it once for each.",
                "Use it on both sites, each with the other as the target, to write on both.",
                "To copy everything again, repeat the command. Versions that were deleted for good at the other site",
                "return only with --restore-deleted."
            })
    int create(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "BUCKET", description = "The bucket, which needs versioning.") String bucket,
            @Mixin OtherStoreOptions store,
            @Option(
                            names = "--prefix",
                            paramLabel = "PREFIX",
                            description = "Copy only keys with this prefix. Can be repeated.")
                    @Nullable
                    List<String> prefixes,
            @Option(
                            names = "--restore-deleted",
                            description = "Versions that were deleted for good in the other store return as well.")
                    boolean restoreDeleted) {
        String secretKey = OtherStoreOptions.readSecret();
        return admin.run(
                server -> server.replication()
                        .putReplication(PutReplicationRequest.newBuilder()
                                .setBucket(bucket)
                                .setTarget(Replications.target(
                                        bucket, store.url, store.region, store.accessKey, secretKey))
                                .setRestoresDeletedVersions(restoreDeleted)
                                .addAllPrefixes(prefixes == null ? List.of() : prefixes)
                                .build()),
                replication -> "bucket " + replication.getBucket() + " is replicated to "
                        + Replications.destination(replication)
                        + (replication.getTarget().getSameVersionIds()
                                ? ""
                                : "\nThe other store is not Anvil: copies get ids of their own, and of existing objects only the current version is copied."));
    }

    @Command(name = "list", description = "List the replicated buckets, and how far their replication is behind.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(Listings::replications, ReplicationCommands::text);
    }

    private static String text(List<Replication> replications) {
        if (replications.isEmpty()) {
            return "no bucket is replicated";
        }
        Table table = new Table("BUCKET", "TARGET", "TO COPY", "BEHIND", "STATE");
        Instant now = Instant.now();
        for (Replication replication : replications) {
            ReplicationProgress progress = replication.getProgress();
            if (!replication.hasProgress()) {
                table.row(
                        replication.getBucket(),
                        Replications.destination(replication),
                        "-",
                        "-",
                        Replications.state(replication));
            } else {
                table.row(
                        replication.getBucket(),
                        Replications.destination(replication),
                        progress.getPending() + (progress.getScanning() ? "+" : ""),
                        behind(progress.getOldestMillis(), now),
                        Replications.state(replication));
            }
        }
        return table.render();
    }

    private static String behind(long oldestMillis, Instant now) {
        if (oldestMillis == 0) {
            return "-";
        }
        Duration age = Duration.between(Instant.ofEpochMilli(oldestMillis), now);
        return age.toHours() > 0
                ? age.toHours() + " h"
                : age.toMinutes() > 0 ? age.toMinutes() + " min" : Math.max(0, age.toSeconds()) + " s";
    }

    @Command(name = "delete", description = "Stop a replication of a bucket. Existing copies remain.")
    int delete(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "BUCKET", description = "The replicated bucket.") String bucket,
            @Option(
                            names = "--to",
                            paramLabel = "TARGET",
                            defaultValue = "",
                            description = "The URL or the name of the target, if the bucket has several.")
                    String target) {
        return admin.delete(
                bucket,
                server -> server.replication()
                        .deleteReplication(DeleteReplicationRequest.newBuilder()
                                .setBucket(bucket)
                                .setTarget(target)
                                .build()),
                "bucket " + bucket + " is no longer replicated" + (target.isEmpty() ? "" : " to " + target));
    }
}
