package dev.anvil.gateway.background.finding;

import static dev.anvil.model.QuantityFormat.bytes;
import static dev.anvil.model.QuantityFormat.count;

import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.admin.v1.SpaceDescription.ShortenedHistory;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.SpaceFormatter;
import dev.anvil.status.SpaceGrowth;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The findings about the space of the drives and of the catalogue. */
final class SpaceFindings {
    private static final Duration HORIZON = Duration.ofDays(1);

    /** Twice the space at which the included server refuses additions. */
    private static final long MIN_CATALOGUE_SPACE = 512L << 20;

    private SpaceFindings() {}

    static Optional<Finding> ofDrives(DriveSpace space, SpaceDescription use, Supplier<SpaceGrowth> recentGrowth) {
        long usable = Math.max(0, space.freeBytes() - use.getUnusableBytes());
        String advice = ("Anvil uses " + bytes(space.usedBytes()) + " (" + SpaceFormatter.use(use)
                        + "), other data and reserves " + bytes(space.otherBytes())
                        + ". Add drives, or delete objects: uploads"
                        + " take the space of the history and of backups when they need it. "
                        + SpaceFormatter.limits(use))
                .strip();
        if (space.isAlmostFull(use.getUnusableBytes())) {
            return Optional.of(
                    use.getRoomBytes() == 0
                            ? new Finding(
                                    Kind.SPACE_LOW, Severity.BAD, "No space is left, so uploads wait or fail", advice)
                            : new Finding(
                                    Kind.SPACE_LOW,
                                    Severity.WARN,
                                    "There is only room for " + SpaceFormatter.room(use),
                                    advice));
        }
        SpaceGrowth growth = recentGrowth.get();
        return growth.timeToFill(usable)
                .filter(left -> left.compareTo(HORIZON) < 0)
                .map(left -> new Finding(
                        Kind.SPACE_LOW,
                        Severity.WARN,
                        "The drives will be full within " + count(left.toHours() + 1, "hour", "hours"),
                        "At least " + bytes(growth.bytes()) + " were added in the last "
                                + SpaceGrowth.SPAN.toMinutes() + " minutes, and " + bytes(usable)
                                + " are free. " + advice));
    }

    /** A quota is the choice of an operator, and any tenant can reach it, so that is only a notice. */
    static List<Finding> ofHistory(SpaceDescription space) {
        return Stream.concat(
                        ofHistory(
                                space.getShortenedForSpace(),
                                "space",
                                Severity.WARN,
                                "the drives or the catalogue needed its space. Add space, or shorten the retention"),
                        ofHistory(
                                space.getShortenedForQuota(),
                                "quota",
                                Severity.INFO,
                                "it exceeded a quota. Raise the quota, or shorten the retention"))
                .toList();
    }

    private static Stream<Finding> ofHistory(
            ShortenedHistory history, String subject, Severity severity, String cause) {
        if (history.getBuckets() == 0) {
            return Stream.empty();
        }
        return Stream.of(new Finding(
                Kind.HISTORY_SHORTENED,
                subject,
                severity,
                "Undo reaches back less far than configured in " + count(history.getBuckets(), "bucket", "buckets"),
                "The shortest history covers " + HumanReadableText.about(Duration.ofSeconds(history.getReachSeconds()))
                        + ". Older history was deleted, because " + cause
                        + ". `anvil history BUCKET` shows where each history begins."));
    }

    static Optional<Finding> ofCatalogue(CatalogueServer server, boolean isFull, DriveSpace drives) {
        String advice = "Enlarge the disk of " + server.location()
                + ", or delete other files from it. More drives do not help.";
        if (isFull) {
            return Optional.of(new Finding(
                    Kind.CATALOGUE_SPACE_LOW,
                    Severity.BAD,
                    "The disk of the catalogue is full, so uploads fail",
                    isOnlyACopyFull(server)
                            ? "Its own disk has room, but the drives with its copies do not. Add drives, or delete"
                                    + " objects or other files from these drives."
                            : advice));
        }
        // It grows in proportion to the drives. Looking further than to twice its size would alarm every new store.
        double growth = Math.min(1, (double) drives.freeBytes() / Math.max(1, drives.usedBytes()));
        return Optional.ofNullable(server.freeBytes())
                .filter(free -> free < MIN_CATALOGUE_SPACE + growth * server.sizeBytes())
                .map(free -> new Finding(
                        Kind.CATALOGUE_SPACE_LOW,
                        Severity.WARN,
                        "Only " + bytes(free) + " are free for the catalogue",
                        "It has " + bytes(server.sizeBytes())
                                + ", and grows with the number of objects. Uploads fail when its disk is full. "
                                + advice));
    }

    private static boolean isOnlyACopyFull(CatalogueServer server) {
        Long free = server.freeBytes();
        return !server.hasFailover() && server.quorum() > 0 && free != null && free > MIN_CATALOGUE_SPACE;
    }
}
