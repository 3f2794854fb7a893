package dev.anvil.gateway.background.finding;

import static dev.anvil.model.QuantityFormat.bytes;
import static dev.anvil.model.QuantityFormat.count;

import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.SpaceGrowth;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The findings about the space of the drives and of the catalogue. */
final class SpaceFindings {
    /** A shorter burst of uploads says little about the next hours. */
    private static final Duration MIN_SPAN = Duration.ofMinutes(30);

    private static final Duration HORIZON = Duration.ofDays(1);

    /** Twice the space at which the included server refuses additions. */
    private static final long MIN_CATALOGUE_SPACE = 512L << 20;

    private SpaceFindings() {}

    static Optional<Finding> ofDrives(DriveSpace space, Supplier<SpaceGrowth> recentGrowth) {
        String advice = "Anvil uses " + bytes(space.usedBytes()) + ", other data and reserves "
                + bytes(space.otherBytes()) + ". Delete something, or add drives.";
        if (space.isAlmostFull()) {
            return Optional.of(
                    space.freeBytes() == 0
                            ? new Finding(Kind.SPACE_LOW, Severity.BAD, "No space is left, so uploads fail", advice)
                            : new Finding(
                                    Kind.SPACE_LOW,
                                    Severity.WARN,
                                    "Only " + bytes(space.freeBytes()) + " are free",
                                    advice));
        }
        SpaceGrowth growth = recentGrowth.get();
        return growth.timeToFill(space.freeBytes())
                .filter(left -> growth.span().compareTo(MIN_SPAN) >= 0 && left.compareTo(HORIZON) < 0)
                .map(left -> new Finding(
                        Kind.SPACE_LOW,
                        Severity.WARN,
                        "The drives will be full within " + count(left.toHours() + 1, "hour", "hours"),
                        bytes(growth.bytes()) + " were added in the last "
                                + growth.span().toMinutes() + " minutes, and " + bytes(space.freeBytes())
                                + " are free. " + advice));
    }

    static Optional<Finding> ofCatalogue(CatalogueServer server, boolean isFull) {
        String advice = "Free some space on the disk of " + server.place() + ".";
        if (isFull) {
            return Optional.of(new Finding(
                    Kind.CATALOGUE_SPACE_LOW,
                    Severity.BAD,
                    "The disk of the catalogue is full, so uploads fail",
                    advice));
        }
        return Optional.ofNullable(server.freeBytes())
                .filter(free -> free < MIN_CATALOGUE_SPACE + server.sizeBytes() / 10)
                .map(free -> new Finding(
                        Kind.CATALOGUE_SPACE_LOW,
                        Severity.WARN,
                        "Only " + bytes(free) + " are free for the catalogue",
                        advice));
    }
}
