package dev.anvil.cli.admin;

import dev.anvil.cli.output.StatusLine;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.client.BlobVerification;
import dev.anvil.client.CatalogueVerificationResult;
import dev.anvil.client.CatalogueVerifier;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "verify",
        description = "Compare the catalogue of the region with its drives, and report missing and orphaned shards.",
        footer = {
            "",
            "Can run while clients are served. Without --contents, it reads no shards and changes nothing.",
            "The exit code is 3 if a blob is lost or uncertain, or if a drive has failed or did not answer."
        })
final class VerifyCatalogueCommand implements Callable<Integer> {
    @Mixin
    private final AdminCommandMixin admin = new AdminCommandMixin();

    @Option(
            names = "--show",
            paramLabel = "N",
            defaultValue = "20",
            description =
                    "The maximum number of damaged blobs, and of orphaned shards per drive, to list (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Option(
            names = "--contents",
            description =
                    "Read every shard and verify its checksums. Damaged shards are repaired. Clients have priority,"
                            + " and a large store takes days.")
    private boolean contents;

    @Option(names = "--resume", description = "Continue an interrupted run of --contents, with its findings.")
    private boolean resume;

    @Override
    public Integer call() throws IOException {
        CatalogueVerificationResult verification;
        try (StatusLine status = new StatusLine()) {
            verification = contents || resume
                    ? verifyContents(status)
                    : admin.send(server -> new CatalogueVerifier(server, Math.max(0, limit), status::show).run());
        }
        admin.show(verification, result -> text(result, driveNames()));
        return verification.blobs().lost() + verification.blobs().uncertain() == 0
                        && verification.silent().isEmpty()
                ? 0
                : 3;
    }

    private CatalogueVerificationResult verifyContents(StatusLine status) throws IOException {
        try (GatewayConnection connection = admin.connect()) {
            AdminClient server = connection.administration();
            BlobVerification blobs = new BlobVerification(true, Math.max(0, limit));
            SavedVerification saved = new SavedVerification(System.getenv(), connection.address());
            if (resume) {
                saved.restore(blobs);
            }
            HumanReadableBytes used = new HumanReadableBytes(DriveCommands.drivesOf(Listings.nodes(server)).stream()
                    .mapToLong(listed -> listed.drive().usedBytes())
                    .sum());
            while (blobs.hasNext()) {
                saved.save(blobs);
                blobs.next(server);
                status.show("checked %,d blobs, and read %s of at most %s; --resume continues after an interruption"
                        .formatted(blobs.blobs(), new HumanReadableBytes(blobs.readBytes()), used));
            }
            CatalogueVerificationResult result = new CatalogueVerifier(server, blobs, status::show).run();
            saved.delete();
            return result;
        }
    }

    private Map<String, String> driveNames() {
        Map<String, String> names = new HashMap<>();
        DriveCommands.drivesOf(admin.send(Listings::nodes))
                .forEach(listed ->
                        names.put(listed.drive().driveId(), listed.drive().location() + " of " + listed.node()));
        return names;
    }

    private static void row(Table table, String object, String version, CatalogueVerificationResult.Damaged blob) {
        table.row(
                object,
                version,
                blob.state(),
                blob.needed(),
                blob.present(),
                blob.unknown(),
                blob.missing().size(),
                blob.blobId());
    }

    private static String text(CatalogueVerificationResult verification, Map<String, String> names) {
        StringBuilder text = new StringBuilder();
        CatalogueVerificationResult.BlobCounts blobs = verification.blobs();
        text.append("%d blobs: %d fine, %d reduced, %d uncertain, %d lost%s%n"
                .formatted(
                        blobs.total(),
                        blobs.fine(),
                        blobs.reduced(),
                        blobs.uncertain(),
                        blobs.lost(),
                        blobs.inBackup() == 0 ? "" : ", " + blobs.inBackup() + " only in a backup"));
        if (!blobs.damaged().isEmpty()) {
            Table table = new Table("OBJECT", "VERSION", "STATE", "NEEDS", "HAS", "UNKNOWN", "MISSING", "BLOB");
            for (CatalogueVerificationResult.Damaged blob : blobs.damaged()) {
                if (blob.objects().isEmpty()) {
                    row(table, "(no object)", "", blob);
                }
                blob.objects()
                        .forEach(object -> row(
                                table,
                                object.bucket() + "/" + object.key(),
                                object.uploadId().isEmpty() ? object.versionId() : "upload " + object.uploadId(),
                                blob));
            }
            text.append(table.render());
        }
        Table drives = new Table("DRIVE", "SHARDS", "ORPHANED", "SIZE OF ORPHANS", "RECENT ORPHANS", "BROKEN");
        verification
                .drives()
                .forEach(drive -> drives.row(
                        names.getOrDefault(drive.driveId(), drive.driveId()),
                        drive.shards(),
                        drive.orphaned(),
                        new HumanReadableBytes(drive.orphanedBytes()),
                        drive.recent(),
                        drive.corrupt()));
        text.append(drives.render());
        verification
                .silent()
                .forEach(drive -> text.append("%ncannot rely on drive %s: %s"
                        .formatted(
                                HumanReadableText.escaped(names.getOrDefault(drive.driveId(), drive.driveId())),
                                drive.problem())));
        if (verification.catalogueWentBack()) {
            text.append(
                    "%nThe drives have recorded a later epoch of this catalogue, so it was restored from a backup. Shards that were"
                            .formatted());
            text.append(
                    " written after the backup are orphaned. They are not deleted until `anvil admin sweep resume`.");
        }
        if (!verification.contentsRead()) {
            text.append("%nThe contents were not read. `anvil admin verify --contents` finds corrupt bytes too."
                    .formatted());
        }
        return text.append(verification.fine() ? "%nno problems found".formatted() : "")
                .toString();
    }
}
