package dev.anvil.placement;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardPlacement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides without I/O where the shards of an existing blob belong, and how urgent that is. Plans for rebalancing add up
 * in the loads, so only one thread may ask for them. All other calls change nothing.
 *
 * <p>The <em>tolerance</em> of a blob is how many zones, nodes and disks it can lose in the worst case. Only a drain
 * may lower these numbers. Each step of the rebalancing improves at least one of the following, without worsening an
 * earlier one:
 *
 * <ol>
 *   <li>The scheme gets more shards, which raises the tolerance or saves space.
 *   <li>The tolerance rises with the same scheme.
 *   <li>The sum of load² / capacity over all disks falls: a shard goes to a disk that is emptier by more than the
 *       allowed difference, and that is still not the fuller one afterwards.
 * </ol>
 *
 * <p>There is one exception, which applies to a blob at most once: in order to survive the loss of one of three or more
 * nodes, it may get a narrower scheme or tolerate fewer disks, as new blobs do.
 *
 * <p>All three are bounded, so for the same drives the relocations end, and none is ever reversed. Drives on one disk
 * share their load and count as one failure, so moving shards between them improves nothing.
 */
public final class ShardPlanner {
    /** How many of the emptiest drives of the region, the zone and the node are considered for a shard. */
    private static final int MAX_CANDIDATES = 16;

    private static final int NODES_TO_SURVIVE_ONE = 3;

    private static final String NODE_IS_NEEDED = "a node is down, and without it the blob would not survive the loss"
            + " of another one: bring the node back, or drain or decommission it";

    private static final int ZONE = 0;
    private static final int NODE = 1;
    private static final int DISK = 2;

    private static final Comparator<Drive> EMPTIEST_FIRST =
            Comparator.comparingDouble(Drive::fill).thenComparingLong(drive -> drive.loadBytes);

    /** The space of a file system. */
    private static final class Disk {
        private long capacityBytes;
        private long loadBytes;
    }

    /** A drive with the numbers of its zone, node and disk. */
    private static final class Drive {
        private final DriveId id;
        private final PlannerDrive given;
        private final int[] domains;
        private final Disk disk;
        private long bytesForMoves;
        private long loadBytes;

        Drive(PlannerDrive drive, int[] domains, Disk disk) {
            this.id = drive.id();
            this.given = drive;
            this.domains = domains;
            this.disk = disk;
            this.bytesForMoves = drive.bytesForMoves();
        }

        double fill() {
            return fillWith(0);
        }

        double fillWith(long bytes) {
            return (double) (disk.loadBytes + bytes) / disk.capacityBytes;
        }

        void countIn(int[] shardsPerDomain) {
            for (int domain : domains) {
                shardsPerDomain[domain]++;
            }
        }

        boolean hasRoomFor(long bytes) {
            return bytesForMoves > bytes;
        }
    }

    /** How many zones, nodes and disks a blob can lose. */
    private record ToleratedFailures(int zones, int nodes, int disks) {
        boolean isAtLeast(ToleratedFailures other) {
            return zones >= other.zones && nodes >= other.nodes && disks >= other.disks;
        }

        boolean exceedsInAnyRespect(ToleratedFailures other) {
            return !other.isAtLeast(this);
        }
    }

    private final PlannerView view;
    private final Map<DriveId, Drive> known = new LinkedHashMap<>();
    /** The available drives. Rebalancing leaves blobs with shards on other drives as they are. */
    private final Map<DriveId, Drive> drives = new LinkedHashMap<>();

    private final Map<DriveId, Long> loads;
    private final double allowedDifference;
    private final int smallBytes;
    private final int domainCount;
    private final int writableDrives;
    private final int nodeCount;

    /** The scheme for the drives that have room. */
    private final RedundancyScheme widest;

    /** The scheme for all drives. Clients still fill those on which rebalancing has no more room. */
    private final RedundancyScheme ofNewBlobs;

    private final Map<RedundancyScheme, ToleratedFailures> reachable = new HashMap<>();
    private final Map<Integer, List<Drive>> emptiestByDomain = new HashMap<>();
    private List<Drive> emptiest = List.of();
    private int movesUntilSorting;

    /**
     * @param loads the bytes of shards on each drive. Every planned relocation is added to this map
     * @param allowedDifference the difference of load / capacity between two disks up to which no shard is moved
     * @param smallBytes the size up to which blobs remain whole copies
     */
    public ShardPlanner(PlannerView view, Map<DriveId, Long> loads, double allowedDifference, int smallBytes) {
        this.view = view;
        this.loads = loads;
        this.allowedDifference = allowedDifference;
        this.smallBytes = smallBytes;
        // Zones, nodes and disks have keys of different types, so one numbering serves all of them.
        Map<Object, Integer> numbers = new HashMap<>();
        Map<Long, Disk> disks = new HashMap<>();
        for (PlannerDrive given : view.drives()) {
            int[] domains = Stream.<Object>of(given.zone(), given.node(), given.disk())
                    .mapToInt(domain -> numbers.computeIfAbsent(domain, _ -> numbers.size()))
                    .toArray();
            Drive drive = new Drive(given, domains, disks.computeIfAbsent(given.disk(), _ -> new Disk()));
            known.put(given.id(), drive);
            if (view.mayHold(given, Goal.LAYOUT)) {
                drive.loadBytes = loads.getOrDefault(given.id(), 0L);
                drive.disk.loadBytes += drive.loadBytes;
                drive.disk.capacityBytes += given.capacityBytes();
                drives.put(given.id(), drive);
            }
        }
        this.domainCount = numbers.size();
        List<Drive> writable =
                drives.values().stream().filter(drive -> drive.hasRoomFor(0)).toList();
        this.writableDrives = writable.size();
        this.nodeCount = drivesPerNode(drives.values()).size();
        this.widest = schemeFor(drivesPerNode(writable));
        this.ofNewBlobs = schemeFor(drivesPerNode(drives.values()));
    }

    private static RedundancyScheme schemeFor(Collection<Integer> drivesPerNode) {
        int count = drivesPerNode.stream().mapToInt(Integer::intValue).sum();
        return RedundancyScheme.forDrives(Math.max(1, count)).forNodes(drivesPerNode);
    }

    private static Collection<Integer> drivesPerNode(Collection<Drive> counted) {
        return counted.stream()
                .collect(Collectors.toMap(drive -> drive.domains[NODE], _ -> 1, Integer::sum))
                .values();
    }

    /**
     * Plans the next change of a blob. Lost shards come first, whatever the goal is.
     *
     * @param lost the slots that have no shard, or one that cannot be read any more
     * @param avoided drives that have just refused a shard or have not answered
     * @param goal the least important reason for which shards may move
     */
    public Optional<Relocation> plan(BlobLayout blob, Set<Integer> lost, Set<DriveId> avoided, Goal goal) {
        Set<Integer> leaving = goal.isRepair()
                ? Set.of()
                : blob.slotsOf(shard -> view.draining().contains(shard.drive()));
        if (lost.isEmpty() && leaving.isEmpty()) {
            return switch (goal) {
                case RESCUE, REPAIR, DRAIN -> Optional.empty();
                case SURVIVAL -> isExposed(blob) ? improveLayout(blob) : Optional.empty();
                case LAYOUT -> improveLayout(blob);
                case EVEN_DRIVES -> evenOut(blob);
            };
        }
        Goal reason = lost.isEmpty() ? Goal.DRAIN : goalOfRepair(blob.without(lost), avoided);
        List<Drive> writable = known.values().stream()
                .filter(drive -> view.mayHold(drive.given, leaving.isEmpty() ? reason : Goal.DRAIN))
                .filter(drive -> drive.given.state() != PlannerDrive.State.READ_ONLY && !avoided.contains(drive.id))
                .toList();
        RedundancyScheme scheme =
                leaving.isEmpty() ? blob.scheme() : view.afterDrains().apply(blob);
        return Optional.of(
                scheme.equals(blob.scheme())
                        ? replace(blob, lost, leaving, writable, reason)
                        : narrow(blob, scheme, writable, reason));
    }

    /** Plans all shards of a blob that comes back from a backup. It gets the scheme and the drives of a new blob. */
    public Relocation planAnew(BlobLayout blob, Set<DriveId> avoided) {
        List<Drive> writable = drives.values().stream()
                .filter(drive -> drive.given.state() != PlannerDrive.State.READ_ONLY && !avoided.contains(drive.id))
                .filter(drive -> drive.given.freeBytes() > 0)
                .toList();
        if (writable.isEmpty()) {
            return new Relocation(
                    Goal.REPAIR, blob.scheme(), Map.of(), Optional.of("no drive accepts shards: add drives"));
        }
        RedundancyScheme scheme = schemeFor(drivesPerNode(writable)).forLength(blob.length());
        return new Relocation(
                Goal.REPAIR, scheme, bySlot(choose(scheme, List.of(), scheme.shards(), writable, randomOrder(blob))));
    }

    /** Returns how urgent the repair of a blob is that has only these shards left. */
    public Goal goalOfRepair(BlobLayout intact, Set<DriveId> silent) {
        long readable = knownOf(intact.drives()).stream()
                .filter(drive -> drive.given.state() != PlannerDrive.State.ABSENT && !silent.contains(drive.id))
                .count();
        return readable > intact.scheme().data() ? Goal.REPAIR : Goal.RESCUE;
    }

    /** Shards on absent drives count for their nodes and zones, because they may return. Leaving ones do not. */
    private Relocation replace(
            BlobLayout blob, Set<Integer> lost, Set<Integer> leaving, List<Drive> writable, Goal goal) {
        SequencedSet<Integer> open = new LinkedHashSet<>(lost);
        open.addAll(leaving);
        List<Drive> holders = new ArrayList<>(knownOf(blob.without(open).drives()));
        Map<Integer, DriveId> targets = new HashMap<>();
        List<Drive> others = new ArrayList<>();
        for (Drive target : choose(blob.scheme(), holders, open.size(), writable, randomOrder(blob))) {
            // The drive of a corrupt shard takes only that slot, so that any part of the plan can be committed.
            Set<Integer> own = blob.slotsOf(shard -> shard.drive().equals(target.id));
            own.forEach(slot -> targets.put(slot, target.id));
            open.removeAll(own);
            (own.isEmpty() ? others : holders).add(target);
        }
        for (Drive target : others) {
            holders.add(target);
            int slot = open.removeFirst();
            if (!lost.contains(slot) && mustWait(target, holders, blob.scheme())) {
                return new Relocation(goal, blob.scheme(), targets, Optional.of(NODE_IS_NEEDED));
            }
            targets.put(slot, target.id);
        }
        Optional<String> obstacle = open.stream()
                .findFirst()
                .map(slot -> "no drive without a shard of this blob accepts slot " + slot + ": add drives");
        return new Relocation(goal, blob.scheme(), targets, obstacle);
    }

    private Relocation narrow(BlobLayout blob, RedundancyScheme scheme, List<Drive> writable, Goal goal) {
        List<Drive> withFreeSpace = writable.stream()
                .filter(drive -> drive.given.freeBytes() >= scheme.shardBytes(blob.length()))
                .toList();
        if (withFreeSpace.size() < scheme.shards()
                || !scheme.forNodes(drivesPerNode(withFreeSpace)).equals(scheme)) {
            String obstacle = "too few drives work and have room for " + scheme
                    + ": bring back or add drives, or delete objects or old backups";
            return new Relocation(goal, scheme, Map.of(), Optional.of(obstacle));
        }
        List<Drive> chosen = choose(scheme, List.of(), scheme.shards(), withFreeSpace, randomOrder(blob));
        return chosen.stream().anyMatch(drive -> mustWait(drive, chosen, scheme))
                ? new Relocation(goal, scheme, Map.of(), Optional.of(NODE_IS_NEEDED))
                : new Relocation(goal, scheme, bySlot(chosen));
    }

    private static Map<Integer, DriveId> bySlot(List<Drive> chosen) {
        Map<Integer, DriveId> targets = new HashMap<>();
        chosen.forEach(drive -> targets.put(targets.size(), drive.id));
        return targets;
    }

    /** Returns whether the node of the target would have too many shards while another node is awaited. */
    private boolean mustWait(Drive target, List<Drive> holders, RedundancyScheme scheme) {
        long onNode = holders.stream()
                .filter(drive -> drive.domains[NODE] == target.domains[NODE])
                .count();
        return view.awaitsANode() && scheme.parity() > 0 && onNode > scheme.parity();
    }

    /** Rendezvous hashing, weighted by free space: all drives share a rebuild, and become full at the same time. */
    private static Comparator<Drive> randomOrder(BlobLayout blob) {
        long seed = (long) blob.blob().hashCode() << Integer.SIZE;
        return Comparator.comparing((Drive drive) -> drive.given.state() == PlannerDrive.State.SLOW)
                .thenComparingDouble(drive -> new SplittableRandom(seed + drive.id.hashCode()).nextExponential()
                        / Math.max(1, drive.given.freeBytes()));
    }

    /** Returns whether the drive may become the location of a shard. */
    public boolean isInService(DriveId id, Goal goal) {
        Drive drive = known.get(id);
        return drive != null && view.mayHold(drive.given, goal);
    }

    /**
     * Returns whether the finished part of a plan may be committed, although the blob or the drives may have changed.
     * The blob must survive as much as it does now, or as much as the plan has settled for.
     *
     * @param planned the intact shards at the time of the plan
     * @param current the intact shards now
     */
    public boolean isSafe(BlobLayout planned, Relocation plan, BlobLayout current, Map<Integer, DriveId> finished) {
        ToleratedFailures after = toleranceWith(current, plan.scheme(), finished);
        boolean mayTrade = plan.goal() == Goal.SURVIVAL
                || !plan.scheme().equals(planned.scheme())
                || !Collections.disjoint(planned.drives().values(), view.draining());
        return after.isAtLeast(toleranceWith(current, current.scheme(), Map.of()))
                || (mayTrade && after.isAtLeast(toleranceWith(planned, plan.scheme(), plan.targets())));
    }

    private ToleratedFailures toleranceWith(BlobLayout blob, RedundancyScheme scheme, Map<Integer, DriveId> targets) {
        Map<Integer, DriveId> slots = new HashMap<>(scheme.equals(blob.scheme()) ? blob.drives() : Map.of());
        slots.putAll(targets);
        return tolerance(knownOf(slots), scheme);
    }

    private List<Drive> knownOf(Map<Integer, DriveId> slots) {
        return slots.values().stream().map(known::get).filter(Objects::nonNull).toList();
    }

    /** Returns whether no disk with free space is emptier than another one by more than the allowed difference. */
    public boolean isEven() {
        double fullest = drives.values().stream().mapToDouble(Drive::fill).max().orElse(0);
        return drives.values().stream()
                .noneMatch(drive -> drive.hasRoomFor(0) && fullest - drive.fill() > allowedDifference);
    }

    /** Returns whether the loss of one node or disk makes the blob unreadable, although new blobs would survive it. */
    private boolean isExposed(BlobLayout blob) {
        List<Drive> holders = holders(blob);
        if (holders.isEmpty()) {
            return false;
        }
        ToleratedFailures now = tolerance(holders, blob.scheme());
        ToleratedFailures possible = reachable(ofNewBlobs);
        return (now.nodes == 0 && possible.nodes > 0) || (now.disks == 0 && possible.disks > 0);
    }

    /**
     * Plans a wider scheme for the blob, or else drives with which it survives more failures. The loads should not
     * contain blobs that need such a change, because drives that are about to be emptied would be avoided. A planned
     * blob is added to them with all its shards.
     */
    private Optional<Relocation> improveLayout(BlobLayout blob) {
        List<Drive> holders = holders(blob);
        if (holders.isEmpty() || writableDrives == 0) {
            return Optional.empty();
        }
        ToleratedFailures tolerance = tolerance(holders, blob.scheme());
        return widen(blob, tolerance)
                .or(() -> spread(blob, holders, tolerance))
                .or(() -> surviveANode(blob, holders, tolerance));
    }

    /** For nodes with very different numbers of disks, on which the blob cannot keep its tolerance of disks. */
    private Optional<Relocation> surviveANode(BlobLayout blob, List<Drive> holders, ToleratedFailures before) {
        if (before.nodes > 0
                || nodeCount < NODES_TO_SURVIVE_ONE
                || blob.scheme().parity() == 0) {
            return Optional.empty();
        }
        int disks = Math.min(before.disks, Math.max(1, reachable(ofNewBlobs).disks));
        Predicate<ToleratedFailures> suffices = after -> after.nodes > 0 && after.disks >= disks;
        return suffices.test(reachable(blob.scheme()))
                ? moveShards(blob, holders, suffices)
                : rewrite(blob, schemeOf(blob, view.withoutFailures()), suffices);
    }

    private RedundancyScheme schemeOf(BlobLayout blob, RedundancyScheme ofLargeBlobs) {
        if (blob.length() > RedundancyScheme.SMALL_BYTES) {
            return ofLargeBlobs.forLength(blob.length());
        }
        return blob.scheme().isCopies() && blob.length() <= smallBytes ? ofLargeBlobs.asCopies() : ofLargeBlobs;
    }

    private Optional<Relocation> widen(BlobLayout blob, ToleratedFailures before) {
        RedundancyScheme old = blob.scheme();
        RedundancyScheme scheme = schemeOf(blob, widest);
        boolean savesSpace = scheme.shards() * old.data() < old.shards() * scheme.data();
        Predicate<ToleratedFailures> isGain =
                after -> after.isAtLeast(before) && (savesSpace || after.exceedsInAnyRespect(before));
        return scheme.shards() > old.shards() && scheme.parity() >= old.parity()
                ? rewrite(blob, scheme, isGain)
                : Optional.empty();
    }

    private Optional<Relocation> rewrite(
            BlobLayout blob, RedundancyScheme scheme, Predicate<ToleratedFailures> isGain) {
        if (!isGain.test(reachable(scheme))) {
            return Optional.empty();
        }
        long bytes = scheme.shardBytes(blob.length());
        List<Drive> chosen = choose(scheme, List.of(), drive -> drive.hasRoomFor(bytes));
        if (chosen.size() < scheme.shards() || !isGain.test(tolerance(chosen, scheme))) {
            return Optional.empty();
        }
        chosen.forEach(drive -> write(drive, bytes));
        return Optional.of(improvement(blob, scheme, bySlot(chosen)));
    }

    private Relocation improvement(BlobLayout blob, RedundancyScheme scheme, Map<Integer, DriveId> targets) {
        return new Relocation(isExposed(blob) ? Goal.SURVIVAL : Goal.LAYOUT, scheme, targets);
    }

    private Optional<Relocation> spread(BlobLayout blob, List<Drive> holders, ToleratedFailures before) {
        return reachable(blob.scheme()).exceedsInAnyRespect(before)
                ? moveShards(blob, holders, after -> after.isAtLeast(before) && after.exceedsInAnyRespect(before))
                : Optional.empty();
    }

    private Optional<Relocation> moveShards(BlobLayout blob, List<Drive> holders, Predicate<ToleratedFailures> isGain) {
        RedundancyScheme scheme = blob.scheme();
        long bytes = scheme.shardBytes(blob.length());
        List<Drive> chosen = choose(scheme, holders, drive -> drive.hasRoomFor(bytes));
        if (!isGain.test(tolerance(chosen, scheme))) {
            return Optional.empty();
        }
        Iterator<Drive> added =
                chosen.stream().filter(drive -> !holders.contains(drive)).iterator();
        Map<Integer, DriveId> targets = new HashMap<>();
        for (int slot = 0; slot < holders.size(); slot++) {
            if (chosen.contains(holders.get(slot))) {
                addLoad(holders.get(slot), bytes);
            } else {
                Drive target = added.next();
                write(target, bytes);
                targets.put(slot, target.id);
            }
        }
        return Optional.of(improvement(blob, scheme, targets));
    }

    /** Plans moves of the blob's shards from fuller to emptier disks. The loads must contain the blob. */
    private Optional<Relocation> evenOut(BlobLayout blob) {
        List<Drive> holders = holders(blob);
        long bytes = blob.scheme().shardBytes(blob.length());
        if (holders.isEmpty() || bytes == 0) {
            return Optional.empty();
        }
        sortIfDue();
        ToleratedFailures before = tolerance(holders, blob.scheme());
        List<Drive> planned = new ArrayList<>(holders);
        Map<Integer, DriveId> targets = new HashMap<>();
        for (Drive source : holders.stream().sorted(EMPTIEST_FIRST.reversed()).toList()) {
            int slot = holders.indexOf(source);
            Drive best = source;
            for (Drive target : candidates(source)) {
                if (target.fill() < best.fill()
                        && isWorthMoving(source, target, bytes)
                        && !holders.contains(target)
                        && !planned.contains(target)) {
                    planned.set(slot, target);
                    best = tolerance(planned, blob.scheme()).isAtLeast(before) ? target : best;
                    planned.set(slot, best);
                }
            }
            if (!best.id.equals(source.id)) {
                addLoad(source, -bytes);
                write(best, bytes);
                targets.put(slot, best.id);
            }
        }
        return targets.isEmpty()
                ? Optional.empty()
                : Optional.of(new Relocation(Goal.EVEN_DRIVES, blob.scheme(), targets));
    }

    private boolean isWorthMoving(Drive source, Drive target, long bytes) {
        return target.hasRoomFor(bytes)
                && source.fill() - target.fill() > allowedDifference
                && source.fillWith(-bytes) >= target.fillWith(bytes);
    }

    /** The emptiest drives of the region may all lower the tolerance, while those near the source do not. */
    private List<Drive> candidates(Drive source) {
        List<Drive> candidates = new ArrayList<>(emptiest);
        candidates.addAll(emptiestByDomain.getOrDefault(source.domains[ZONE], List.of()));
        candidates.addAll(emptiestByDomain.getOrDefault(source.domains[NODE], List.of()));
        return candidates;
    }

    /** With thousands of drives, sorting them after every move would cost more than the rest of the planning. */
    private void sortIfDue() {
        if (movesUntilSorting > 0) {
            return;
        }
        movesUntilSorting = 1 + drives.size() / MAX_CANDIDATES;
        List<Drive> sorted = drives.values().stream()
                .filter(drive -> drive.hasRoomFor(0))
                .sorted(EMPTIEST_FIRST)
                .toList();
        emptiest = sorted.subList(0, Math.min(MAX_CANDIDATES, sorted.size()));
        emptiestByDomain.clear();
        for (Drive drive : sorted) {
            for (int level = ZONE; level <= NODE; level++) {
                List<Drive> ofDomain = emptiestByDomain.computeIfAbsent(drive.domains[level], _ -> new ArrayList<>());
                if (ofDomain.size() < MAX_CANDIDATES) {
                    ofDomain.add(drive);
                }
            }
        }
    }

    /** Returns the drives by slot, or none if a shard is missing or not available, which is left to the repair. */
    private List<Drive> holders(BlobLayout blob) {
        List<Drive> holders = new ArrayList<>();
        for (int slot = 0; slot < blob.scheme().shards(); slot++) {
            ShardPlacement shard = blob.shards().get(slot);
            Drive drive = shard == null ? null : drives.get(shard.drive());
            if (drive == null) {
                return List.of();
            }
            holders.add(drive);
        }
        return holders;
    }

    /** The tolerance of a well distributed blob. Blobs that have it need no search through all drives. */
    private ToleratedFailures reachable(RedundancyScheme scheme) {
        return reachable.computeIfAbsent(scheme, _ -> {
            List<Drive> chosen = choose(scheme, List.of(), _ -> true);
            return chosen.size() < scheme.shards() ? new ToleratedFailures(0, 0, 0) : tolerance(chosen, scheme);
        });
    }

    /** Chooses all drives of a blob. Among equally safe ones, its holders come first, and then the emptiest. */
    private List<Drive> choose(RedundancyScheme scheme, List<Drive> holders, Predicate<Drive> accepts) {
        Set<Drive> held = Set.copyOf(holders);
        List<Drive> candidates =
                drives.values().stream().filter(accepts.or(held::contains)).toList();
        Comparator<Drive> heldFirst = Comparator.comparing(drive -> !held.contains(drive));
        return choose(scheme, List.of(), scheme.shards(), candidates, heldFirst.thenComparing(EMPTIEST_FIRST));
    }

    /**
     * Chooses further drives one by one from the zone, node and disk with the fewest shards. Nodes that have as many
     * shards as the blob can lose come last, because equal shares for two zones could put half of them on one node.
     */
    private List<Drive> choose(
            RedundancyScheme scheme, List<Drive> staying, int count, List<Drive> candidates, Comparator<Drive> ties) {
        int[] shards = new int[domainCount];
        staying.forEach(drive -> drive.countIn(shards));
        Comparator<Drive> order = Comparator.comparing(
                        (Drive drive) -> drive.given.state() == PlannerDrive.State.UNREACHABLE)
                .thenComparing(drive -> shards[drive.domains[NODE]] >= scheme.parity())
                .thenComparingInt(drive -> shards[drive.domains[ZONE]])
                .thenComparingInt(drive -> shards[drive.domains[NODE]])
                .thenComparingInt(drive -> shards[drive.domains[DISK]])
                .thenComparing(ties);
        List<Drive> rest = new ArrayList<>(candidates);
        rest.removeAll(staying);
        List<Drive> chosen = new ArrayList<>();
        while (chosen.size() < count && !rest.isEmpty()) {
            Drive best = Collections.min(rest, order);
            rest.remove(best);
            chosen.add(best);
            best.countIn(shards);
        }
        return chosen;
    }

    private static ToleratedFailures tolerance(List<Drive> holders, RedundancyScheme scheme) {
        int spare = holders.size() - scheme.data();
        return new ToleratedFailures(
                toleratedFailures(holders, ZONE, spare),
                toleratedFailures(holders, NODE, spare),
                toleratedFailures(holders, DISK, spare));
    }

    /** The worst case is that the domains with the most shards fail first. */
    private static int toleratedFailures(List<Drive> holders, int level, int spare) {
        // The shards of a domain are counted at the first slot in it.
        int[] shards = new int[holders.size()];
        for (Drive drive : holders) {
            int first = 0;
            while (holders.get(first).domains[level] != drive.domains[level]) {
                first++;
            }
            shards[first]++;
        }
        Arrays.sort(shards);
        int failures = 0;
        for (int i = shards.length - 1, lost = 0; i >= 0 && lost + shards[i] <= spare; i--) {
            lost += shards[i];
            failures++;
        }
        return failures;
    }

    /** Replaced shards are deleted later, so the free space of a drive only falls. */
    private void write(Drive target, long bytes) {
        target.bytesForMoves -= bytes;
        addLoad(target, bytes);
    }

    private void addLoad(Drive drive, long bytes) {
        drive.loadBytes += bytes;
        drive.disk.loadBytes += bytes;
        loads.put(drive.id, drive.loadBytes);
        movesUntilSorting--;
    }
}
