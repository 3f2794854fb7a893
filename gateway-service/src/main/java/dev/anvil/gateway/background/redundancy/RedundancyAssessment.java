package dev.anvil.gateway.background.redundancy;

import dev.anvil.catalogue.peer.BlobRedundancy;
import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.model.EphemeralMode;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.CatalogueServer.Standby;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.model.redundancy.RedundancyReport.Repair;
import dev.anvil.model.redundancy.RedundancyReport.State;
import dev.anvil.model.redundancy.RedundancyReport.StoredObjects;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which failures the store survives, and puts that into words. An object can be read only with its shards and
 * with both databases, so the result is the minimum of the three. Whatever cannot be seen counts as absent.
 */
final class RedundancyAssessment {
    /** With fewer nodes, one of them has more shards of an object than 4+2 or 8+4 can spare. */
    private static final int NODES_TO_SURVIVE_ONE = 3;

    /** Well above the error of the measurement. */
    private static final long MAX_CLOCK_DIFFERENCE_SECONDS = 10;

    private final DriveInventory drives;
    private final BlobRedundancy blobs;
    private final List<CatalogueServer> servers;
    private final LastBackup backup;
    private final Tolerance objects;
    private final Tolerance store;

    RedundancyAssessment(DriveInventory drives, BlobRedundancy blobs, CatalogueCopies catalogue) {
        this.drives = drives;
        this.blobs = blobs;
        this.servers = catalogue.servers().stream()
                .map(server -> withFailedDrives(server, drives))
                .toList();
        this.backup = catalogue.backup();
        this.objects = blobs.survives().isReadable() ? blobs.survives() : Tolerance.NONE;
        Tolerance reachable = drives.dependOnOneLink() ? new Tolerance(objects.disks(), 0, 0) : objects;
        this.store = servers.stream().map(this::toleranceOf).reduce(reachable, Tolerance::min);
    }

    RedundancyReport report() {
        BlobCount degraded = blobs.degraded();
        return new RedundancyReport(
                state(),
                drives.scheme(),
                store.disks(),
                store.nodes(),
                store.zones(),
                summary(),
                weakestPart(),
                new StoredObjects(
                        objects.disks(),
                        objects.nodes(),
                        objects.zones(),
                        degraded.blobs(),
                        degraded.bytes(),
                        number(Condition.UNREADABLE)),
                new Repair(
                        blobs.census().getRepairedBlobs(),
                        number(Condition.REPAIRING) + number(Condition.IN_BACKUP),
                        blobs.census().hasRepairMillisLeft()
                                ? Math.max(1, blobs.census().getRepairMillisLeft() / 1_000)
                                : 0),
                servers,
                backup,
                findings());
    }

    /** A standby stays connected until it next writes to its disk, so the storage node may know of a failure first. */
    private static CatalogueServer withFailedDrives(CatalogueServer server, DriveInventory drives) {
        return server.withStandbys(server.standbys().stream()
                .map(standby -> drives.isOnFailedDrive(standby.folder())
                        ? new Standby(
                                standby.name(), standby.folder(), Standby.State.FAILED, null, standby.sameMachine())
                        : standby)
                .toList());
    }

    /**
     * A commit is on the primary and on the quorum, and in the worst case the standbys beside the primary were the
     * first to confirm it. The zones of an external server are unknown.
     */
    private Tolerance toleranceOf(CatalogueServer server) {
        int copies = Math.min(server.quorum(), server.synchronousStandbys() - server.unverifiedStandbys());
        if (server.hasFailover()) {
            // One member that is left may have every commit, but it cannot win an election.
            int nodes = server.survivesLossOfANode() ? 1 : 0;
            return new Tolerance(copies, nodes, drives.areInDifferentZones(addressesOfVoters(server)) ? nodes : 0);
        }
        int local = (int) server.standbys().stream()
                .filter(standby -> standby.confirmsCommits() && standby.sameMachine())
                .count();
        return new Tolerance(copies, Math.max(0, copies - local), 0);
    }

    private static List<String> addressesOfVoters(CatalogueServer server) {
        List<String> addresses = new ArrayList<>(List.of(server.address()));
        for (Standby standby : server.standbys()) {
            if (standby.member() != null && standby.hasRole(Standby.Role.VOTER)) {
                addresses.add(standby.member().address());
            }
        }
        return addresses;
    }

    private State state() {
        if (!blobs.survives().isReadable()) {
            return State.UNREADABLE;
        }
        if (blobs.degraded().blobs() > 0 || servers.stream().anyMatch(RedundancyAssessment::lacksStandbys)) {
            return State.DEGRADED;
        }
        return blobs.isCounting() ? State.COUNTING : State.COMPLETE;
    }

    /** An external server that waits for no standby has not lost one. */
    private static boolean lacksStandbys(CatalogueServer server) {
        return lacksMembers(server) || (server.missingStandbys() > 0 && (!server.isExternal() || server.quorum() > 0));
    }

    private static boolean lacksMembers(CatalogueServer server) {
        return server.hasFailover() && !server.survivesLossOfANode();
    }

    private String summary() {
        if (!blobs.survives().isReadable()) {
            long unreadable = number(Condition.UNREADABLE);
            return blobs.isCounting() || unreadable == 0
                    ? "Some objects may be unreadable"
                    : count(unreadable, "object is", "objects are") + " unreadable";
        }
        if (EphemeralMode.isEnabled()) {
            return "This store is ephemeral and keeps nothing";
        }
        if (number(Condition.IN_BACKUP) > 0) {
            return count(number(Condition.IN_BACKUP), "object is", "objects are") + " only in the backup";
        }
        if (store.disks() > 0) {
            String disk = drives.missing() > 0 ? "more disk" : "disk";
            return "Survives the loss of " + count(store.disks(), disk)
                    + (store.nodes() > 0 ? " or " + count(store.nodes(), "node") : "")
                    + (store.zones() > 0 ? " or " + count(store.zones(), "zone") : "");
        }
        boolean objectsAreLost = objects.disks() == 0 && (!blobs.isCounting() || drives.disks() == 1);
        if (objectsAreLost && weakestDegraded() > 0 && !drives.shareDisks()) {
            return "One more failure loses data";
        }
        return objectsAreLost
                        || servers.stream()
                                .anyMatch(server -> !server.isExternal()
                                        && toleranceOf(server).disks() == 0)
                ? "Does not survive the loss of a disk"
                : "Not known to survive the loss of a disk";
    }

    private String weakestPart() {
        List<String> sentences = new ArrayList<>();
        servers.forEach(server -> limitOf(server).ifPresent(sentences::add));
        limitOfObjects().ifPresent(sentences::add);
        if (drives.dependOnOneLink()) {
            sentences.add(missingLinks());
        }
        if (drives.missing() > drives.loading()) {
            sentences.add(count(drives.missing() - drives.loading(), "drive is", "drives are") + " missing");
        }
        if (drives.loading() > 0) {
            sentences.add(count(drives.loading(), "drive is", "drives are") + " loading");
        }
        if (blobs.isCounting()) {
            sentences.add(countingProgress());
        }
        return sentences.stream().distinct().map(sentence -> sentence + ".").collect(Collectors.joining(" "));
    }

    /** Returns why the server survives less than the objects do, or than several nodes suggest. */
    private Optional<String> limitOf(CatalogueServer server) {
        if (lacksMembers(server)) {
            return Optional.of(noFailover(server));
        }
        Tolerance own = toleranceOf(server);
        boolean limitsDisks = own.disks() < objects.disks();
        if (limitsDisks && (own.disks() == 0 || own.disks() < server.quorum())) {
            return Optional.of(copiesOf(server));
        }
        if (isOnOneOfSeveralNodes(server)) {
            return Optional.of(onlyCatalogue(server));
        }
        if (server.hasFailover() && own.zones() == 0 && objects.zones() > 0) {
            return Optional.of("The objects survive " + count(objects.zones(), "zone")
                    + ", but members of the catalogue share a zone");
        }
        if (server.hasFailover() && own.nodes() < objects.nodes()) {
            return Optional.of("The objects survive " + count(objects.nodes(), "node")
                    + ", but the catalogue needs two of its three members");
        }
        if (limitsDisks || own.nodes() < objects.nodes()) {
            return Optional.of(
                    server.quorum() == 0
                            ? copiesOf(server)
                            : "The objects survive " + count(objects.disks(), "disk")
                                    + ", but the catalogue waits for only " + count(server.quorum(), "copy", "copies"));
        }
        return own.zones() < objects.zones()
                ? Optional.of("The objects survive " + count(objects.zones(), "zone")
                        + ", but the zones of the catalogue are unknown")
                : Optional.empty();
    }

    private boolean isOnOneOfSeveralNodes(CatalogueServer server) {
        Tolerance own = toleranceOf(server);
        return !server.hasFailover()
                && drives.nodes() > 1
                && own.nodes() == 0
                && (!server.isExternal() || own.disks() > 0);
    }

    private Optional<String> limitOfObjects() {
        if (EphemeralMode.isEnabled()) {
            return Optional.of("Everything is deleted when it stops");
        }
        if (drives.total() == 1) {
            return Optional.of("There is only one drive: add drives");
        }
        String sharedDisks = "Drives share a disk: mount a disk for each";
        if (drives.areOnOneDisk()) {
            return Optional.of(sharedDisks);
        }
        if (!blobs.survives().isReadable() || blobs.isCounting() || number(Condition.IN_BACKUP) > 0) {
            return Optional.empty();
        }
        if (weakestDegraded() > 0) {
            return Optional.of(surviveOnly(weakestDegraded(), "more disk"));
        }
        if (objects.disks() < drives.scheme().parity()) {
            long weakest = blobs.count(group -> group.getSurvives().getDisks() == objects.disks())
                    .blobs();
            if (drives.shareDisks()) {
                return limitOfObjectsOnNodes()
                        .filter(_ -> drives.writableNodes() >= NODES_TO_SURVIVE_ONE)
                        .or(() -> Optional.of(sharedDisks));
            }
            return Optional.of(
                    weakest > 0
                            ? surviveOnly(weakest, "disk") + " until rebalancing adds shards"
                            : "New objects get fewer shards, because drives are missing, full or drained");
        }
        return limitOfObjectsOnNodes();
    }

    private Optional<String> limitOfObjectsOnNodes() {
        if (drives.nodes() == 1 || objects.nodes() > 0) {
            return Optional.empty();
        }
        long concentrated =
                blobs.count(group -> group.getSurvives().getNodes() == 0).blobs();
        return Optional.of((concentrated > 0 ? count(concentrated, "object has", "objects have") : "New objects get")
                + " too many shards on one node to survive its loss"
                + (drives.writableNodes() < NODES_TO_SURVIVE_ONE ? ": add nodes" : ""));
    }

    private String surviveOnly(long number, String disk) {
        return count(number, "object survives", "objects survive")
                + switch (objects.disks()) {
                    case 0 -> " no further loss of a disk";
                    case 1 -> " only one " + disk;
                    default -> " only " + count(objects.disks(), disk);
                };
    }

    private List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (!blobs.survives().isReadable()) {
            findings.add(new Finding(Kind.OBJECTS_UNREADABLE, Severity.BAD, summary(), adviceForUnreadableObjects()));
        }
        addDegradedObjects(findings);
        if (!drives.unlinked().isEmpty()) {
            findings.add(new Finding(
                    Kind.LINKS_MISSING,
                    Severity.WARN,
                    missingLinks(),
                    "Other nodes forward their heartbeats, so do not stop one. If this lasts, check that UDP is"
                            + " allowed between all nodes."));
        }
        layoutFinding().ifPresent(findings::add);
        if (drives.lackRoomForParity()
                && !drives.shareDisks()
                && objects.disks() < drives.scheme().parity()) {
            findings.add(new Finding(
                    Kind.DRIVES_FULL,
                    Severity.WARN,
                    "Objects get less redundancy, because " + count(drives.nearlyFull(), "drive is", "drives are")
                            + " nearly full",
                    "Free some space, or add drives. Rebalancing then adds the missing shards."));
        }
        if (blobs.isCounting()) {
            findings.add(new Finding(
                    Kind.COUNTING,
                    Severity.INFO,
                    countingProgress(),
                    "Until the count is complete, Anvil assumes the worst case."));
        }
        servers.forEach(server -> addCatalogue(server, findings));
        if (backup.drill()) {
            findings.add(
                    new Finding(
                            Kind.NO_BACKUP,
                            Severity.WARN,
                            "This store is a drill",
                            "It was started from a backup, so it creates no backups, does not replicate, and sends no"
                                    + " notifications or alerts. If the original is gone for good, run `anvil backup take-over`."));
        }
        if (backup.allIncomplete()) {
            findings.add(new Finding(
                    Kind.NO_BACKUP,
                    Severity.WARN,
                    "No backup is complete",
                    "A restore could lose objects: `anvil backup list` says why. A schedule creates one extra backup in"
                            + " each interval, when restores are confirmed, repairs have ended and all objects are"
                            + " readable. Otherwise run `anvil backup create`."));
        }
        if (!backup.failure().isEmpty()) {
            findings.add(new Finding(
                    Kind.BACKUP_FAILED,
                    Severity.WARN,
                    "The last backup has failed",
                    "The reason: " + backup.failure()));
        } else if (!backup.warning().isEmpty() && !backup.overdue()) {
            findings.add(
                    new Finding(Kind.BACKUP_FAILED, Severity.WARN, "The backups need attention", backup.warning()));
        } else if (backup.overdue()) {
            findings.add(new Finding(
                    Kind.BACKUP_FAILED,
                    Severity.WARN,
                    "The scheduled backup is overdue",
                    "Check that the node, CronJob or timer with the schedule runs, and read its log."));
        }
        return findings.stream()
                .distinct()
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    private void addDegradedObjects(List<Finding> findings) {
        Severity severity = objects.disks() == 0 && !drives.areOnOneDisk() ? Severity.BAD : Severity.WARN;
        for (Condition condition : Condition.values()) {
            long number = number(condition);
            String subject = count(number, "object is", "objects are");
            Optional<Finding> finding = switch (condition) {
                case COMPLETE, UNREADABLE -> Optional.empty();
                case REPAIRING, CONDITION_UNSPECIFIED, UNRECOGNIZED ->
                    Optional.of(new Finding(
                            Kind.OBJECTS_DEGRADED,
                            severity,
                            subject + " being repaired",
                            "Do not remove a drive or stop a node until the repair has ended."));
                case IN_BACKUP -> Optional.of(findingOfObjectsInBackup(subject));
                case DRIVE_ABSENT ->
                    Optional.of(new Finding(
                            Kind.OBJECTS_DEGRADED,
                            severity,
                            subject + " waiting for a missing drive",
                            adviceForAbsentDrives()));
                case NO_TARGET ->
                    Optional.of(new Finding(
                            Kind.OBJECTS_DEGRADED,
                            severity,
                            count(number, "object") + " cannot be repaired",
                            "No drive can take the missing shards. Replace the failed drive, or add one."
                                    + (drives.nearlyFull() == 0
                                            ? ""
                                            : " If only room is lacking, you can also delete objects and shorten their"
                                                    + " history with `anvil history BUCKET --retention`: a repair never"
                                                    + " takes space from the history or from backups.")));
            };
            finding.filter(_ -> number > 0).ifPresent(findings::add);
        }
    }

    private Finding findingOfObjectsInBackup(String subject) {
        return backup.readFailure().isEmpty()
                ? new Finding(
                        Kind.OBJECTS_DEGRADED,
                        Severity.WARN,
                        subject + " being fetched from the backup",
                        "Clients can read them meanwhile. Keep the place of the backup reachable until this has"
                                + " ended. If their number does not fall, `anvil admin tasks list` says why.")
                : new Finding(
                        Kind.OBJECTS_UNREADABLE,
                        Severity.BAD,
                        subject + " only in a backup that cannot be read",
                        "They return as soon as the metadata services reach it again. The reason: "
                                + backup.readFailure());
    }

    /** Every installation begins on one disk, which is not a fault. With more disks, their owner expects redundancy. */
    private Optional<Finding> layoutFinding() {
        if (EphemeralMode.isEnabled()) {
            return Optional.of(new Finding(
                    Kind.EPHEMERAL,
                    Severity.INFO,
                    "This store is ephemeral and keeps nothing",
                    "Everything is deleted when it stops. To keep data, start Anvil without `--ephemeral`."));
        }
        if (drives.areOnOneDisk()) {
            return Optional.of(
                    new Finding(
                            Kind.LIMITED_REDUNDANCY,
                            Severity.INFO,
                            "Anvil runs on a single disk",
                            "If this disk fails, the objects are lost. For important data, give each drive a disk of its own."));
        }
        return limitOfObjects().filter(_ -> weakestDegraded() == 0).map(this::findingOfLimit);
    }

    /** Operators of three nodes expect to survive the loss of one, and alerts ignore notices. */
    private Finding findingOfLimit(String limit) {
        if (objects.disks() == 0) {
            return new Finding(
                    Kind.NO_REDUNDANCY, Severity.WARN, "The failure of one disk can lose objects", limit + ".");
        }
        if (objects.nodes() == 0 && drives.writableNodes() >= NODES_TO_SURVIVE_ONE) {
            return new Finding(
                    Kind.NO_NODE_REDUNDANCY,
                    Severity.WARN,
                    "The failure of one node can make objects unreadable",
                    limit + ". Do not stop a node until rebalancing has spread the shards. If this lasts, check that it"
                            + " is not paused, and that every node has room.");
        }
        return new Finding(Kind.LIMITED_REDUNDANCY, Severity.INFO, "The redundancy is limited", limit + ".");
    }

    private void addCatalogue(CatalogueServer server, List<Finding> findings) {
        if (server.hasFailover()) {
            addMembers(server, findings);
        } else if (server.synchronousStandbys() < server.quorum()) {
            findings.add(new Finding(
                    Kind.CATALOGUE_COPIES,
                    Severity.BAD,
                    copiesOf(server),
                    "Writes wait until " + count(server.quorum(), "copy confirms", "copies confirm") + " them."));
        } else if (server.isExternal() && server.quorum() == 0) {
            findings.add(new Finding(
                    Kind.CATALOGUE_COPIES,
                    Severity.WARN,
                    copiesOf(server),
                    "No object can be read without it. Give it a standby, with synchronous_standby_names and"
                            + " synchronous_commit = on, or use postgresql.mode=cloudnativepg in the Helm chart."
                            + " A managed server may have one that Anvil cannot see."));
        } else if (server.unverifiedStandbys() > 0) {
            findings.add(new Finding(
                    Kind.CATALOGUE_COPIES,
                    Severity.WARN,
                    copiesOf(server),
                    "A copy counts only if Anvil can see that it is up to date. Grant pg_monitor to Anvil's role."));
        } else if (server.missingStandbys() > 0) {
            findings.add(
                    new Finding(
                            Kind.CATALOGUE_COPIES,
                            Severity.WARN,
                            copiesOf(server),
                            server.isExternal()
                                    ? "Check the standbys of this PostgreSQL server."
                                    : "Anvil creates the missing ones on disks that work. If this lasts, anvil.log has the reason."));
        } else if (server.quorum() == 0 && objects.disks() > 0) {
            findings.add(new Finding(
                    Kind.CATALOGUE_COPIES,
                    Severity.WARN,
                    copiesOf(server),
                    "No object can be read without it. It gets copies when its node has drives on further disks."));
        }
        if (isOnOneOfSeveralNodes(server) && !drives.areOnOneDisk()) {
            findings.add(new Finding(
                    Kind.CATALOGUE_ON_ONE_NODE,
                    Severity.WARN,
                    onlyCatalogue(server),
                    "No node serves requests while that machine is down, and all objects are lost with its disks. "
                            + adviceForOneMachine(server)));
        }
    }

    private String adviceForOneMachine(CatalogueServer server) {
        if (server.isExternal()) {
            return "Give it a synchronous standby on another machine, and keep backups.";
        }
        if (drives.nodes() >= NODES_TO_SURVIVE_ONE) {
            return "Anvil copies the catalogue to two other nodes when three nodes with drives, --network and the role"
                    + " metadata are up. If this lasts, their anvil.log has the reason.";
        }
        return (objects.nodes() > 0 ? "The other node may fail." : "Objects need the other node too.")
                + " Add a third node with `anvil join`, so that any one may fail.";
    }

    private static void addMembers(CatalogueServer server, List<Finding> findings) {
        if (lacksMembers(server)) {
            String reasons = server.unreadyMembers().stream()
                    .map(member -> member.location() + ": "
                            + (member.note().isEmpty() ? "its copy is not up to date" : member.note()) + ". ")
                    .collect(Collectors.joining());
            findings.add(
                    new Finding(
                            Kind.CATALOGUE_COPIES,
                            Severity.WARN,
                            noFailover(server),
                            onlyPrimaryIsUnready(server)
                                    ? "Do not stop a member. This ends by itself. If it lasts, check that the members"
                                            + " reach each other, and read anvil.log on the primary."
                                    : reasons
                                            + "Do not stop another member. If the system disk of a member has failed, replace it and run"
                                            + " `anvil recover` there. If the whole machine is lost, add one with `anvil join`."));
        }
        if (server.clockDifferenceSeconds() > MAX_CLOCK_DIFFERENCE_SECONDS) {
            findings.add(new Finding(
                    Kind.CLOCKS_DIFFER,
                    Severity.WARN,
                    "The clocks of the catalogue's members differ by "
                            + count(server.clockDifferenceSeconds(), "second"),
                    "The history and retention periods use the clock of the primary, so a failover would shift them."
                            + " Use NTP on all machines."));
        }
    }

    private String adviceForUnreadableObjects() {
        if (drives.missing() > 0) {
            return "Keep the missing disks: the objects return with them. `anvil admin verify` lists the objects."
                    + (backup.hasContents()
                            ? " Clients can still read those that a backup contains. If the disks have died, mount empty"
                                    + " ones in their place, and the repair fetches these objects from the backup."
                            : "");
        }
        return "No disk is missing, so their shards are damaged or gone. If the damage lies in different stripes, an"
                + " object can still be read, and is repaired. `anvil admin verify --contents` lists the objects"
                + " that are really lost."
                + (backup.hasContents()
                        ? " No backup has an intact copy of them. If files were missing in its place, bring them back,"
                                + " and run `anvil backup verify`."
                        : "");
    }

    private String adviceForAbsentDrives() {
        return drives.areOnlyLoading()
                ? "They need no repair, and are complete again when the drive has loaded its index."
                : "If its node is down, start it. If the disk has died, mount an empty one in its place. Otherwise"
                        + " they are repaired after 30 minutes by default, or after an announced"
                        + " maintenance, but only if there are more drives than an object has shards. If `anvil"
                        + " admin drives list` shows a drive as lost that you have already replaced, run `anvil admin"
                        + " drives remove ID --accept-loss`.";
    }

    private String missingLinks() {
        return "Direct links to other nodes are missing at "
                + drives.unlinked().stream()
                        .map(node -> node.address().toString())
                        .sorted()
                        .collect(Collectors.joining(", "));
    }

    private static boolean onlyPrimaryIsUnready(CatalogueServer server) {
        return !server.primaryProblem().isEmpty() && server.unreadyMembers().isEmpty();
    }

    private static String noFailover(CatalogueServer server) {
        if (onlyPrimaryIsUnready(server)) {
            return "The primary of the catalogue, " + server.host() + ", is not ready: " + server.primaryProblem();
        }
        return "The catalogue survives no further failure without "
                + server.unreadyMembers().stream().map(Standby::name).distinct().collect(Collectors.joining(" and "));
    }

    private static String copiesOf(CatalogueServer server) {
        return "The catalogue " + (server.isExternal() ? "at " : "on ") + server.host() + " has " + server.copies();
    }

    private static String onlyCatalogue(CatalogueServer server) {
        if (server.standbys().isEmpty()) {
            return server.host() + " has the only catalogue";
        }
        return server.standbys().stream().allMatch(Standby::sameMachine)
                ? "The catalogue and all its copies are on " + server.host()
                : "The catalogue at " + server.host() + " does not wait for a copy on another machine";
    }

    private String countingProgress() {
        return "The objects are being counted (" + (int) (100 * blobs.census().getCountedShare()) + " %)";
    }

    /** Returns the number of objects that lack a shard and survive no more disks than any other. */
    private long weakestDegraded() {
        return blobs.count(group -> group.getCondition() != Condition.COMPLETE
                        && group.getSurvives().getDisks() == objects.disks())
                .blobs();
    }

    private long number(Condition condition) {
        return blobs.in(condition).blobs();
    }

    private static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    private static String count(long number, String singular, String plural) {
        return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? singular : plural);
    }
}
