package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a name to the branches that only the regional database has, after one of the databases was restored. Without a
 * name, a branch could not be read or deleted, and would prevent the deletion of its base.
 */
final class UnnamedBranchRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(UnnamedBranchRecovery.class);
    private static final int PAGE_SIZE = 1_000;
    /** A branch that is being created has no name yet, and expires within ten minutes (create_branch). */
    private static final String BRANCHES = """
            select bucket_id, base_id from bucket
            where base_id is not null and coalesce(expires > now() + interval '10 minutes', true)
            """;

    private record Branch(BucketId id, BucketId base) {}

    private final BucketRows rows;
    private final InvalidationNotifier notifier;
    private final InstantSource clock;

    UnnamedBranchRecovery(BucketRows rows, InvalidationNotifier notifier, InstantSource clock) {
        this.rows = rows;
        this.notifier = notifier;
        this.clock = clock;
    }

    void run(RegionalDatabase regional) {
        boolean named;
        do {
            // A branch can only get a name after its base, which tells the tenant.
            named = nameBranches(regional);
        } while (named);
    }

    private boolean nameBranches(RegionalDatabase regional) {
        boolean named = false;
        List<Branch> page = List.of();
        do {
            UUID after = page.isEmpty() ? new UUID(0, 0) : page.getLast().id().value();
            page = branches(regional, "and bucket_id > ? order by bucket_id limit ?", after, PAGE_SIZE);
            Set<BucketId> known = rows.find(page.stream().map(Branch::id).toList()).stream()
                    .map(Bucket::id)
                    .collect(Collectors.toSet());
            for (Branch branch : page) {
                // The second query omits a branch that has lost its name because it was deleted just now.
                if (!known.contains(branch.id())
                        && !branches(regional, "and bucket_id = ?", branch.id().value())
                                .isEmpty()) {
                    named |= name(branch);
                }
            }
        } while (page.size() == PAGE_SIZE);
        return named;
    }

    private static List<Branch> branches(RegionalDatabase regional, String condition, Object... parameters) {
        return regional.list(
                (row, _) -> new Branch(
                        new BucketId(row.getObject("bucket_id", UUID.class)),
                        new BucketId(row.getObject("base_id", UUID.class))),
                BRANCHES + condition,
                parameters);
    }

    private boolean name(Branch branch) {
        Optional<Bucket> found = rows.find(branch.base());
        if (found.isEmpty()) {
            return false;
        }
        Bucket base = found.get();
        BucketName name = new BucketName("recovered-" + branch.id().value());
        boolean inserted = rows.insert(new Bucket(
                branch.id(),
                name,
                base.tenant(),
                "",
                "",
                base.region(),
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                BranchSettings.of(base)));
        if (inserted) {
            notifier.bucketChanged(name.value());
            LOG.warn("A branch was only in the regional database and got a new name: {} of {}", name, base.name());
        }
        return inserted;
    }
}
