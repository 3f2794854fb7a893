package dev.anvil.gc.blob;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A catalogue of a few blobs that follows the rules of the real one. */
public final class FakeCatalogue implements BlobCatalogue {
    public final Map<BlobId, BlobStatus> blobs = new ConcurrentHashMap<>();

    /** The number of blobs in each batch request. */
    public final List<Integer> batches = new ArrayList<>();

    /** Blobs for which requests fail. */
    public final Set<BlobId> failing = new HashSet<>();

    /** Shards that are old enough to be garbage if nothing refers to them. */
    public final Set<ShardId> old = new HashSet<>();

    /** Shards that a repair has reported as damaged. */
    public final Set<ShardId> broken = ConcurrentHashMap.newKeySet();

    /** Shards that a repair has found intact. */
    public final Set<ShardId> intact = ConcurrentHashMap.newKeySet();

    /** Whether the space of replaced shards was needed at once. */
    public final Set<Boolean> neededSpace = new HashSet<>();

    /** The replacements that have succeeded. */
    public final List<ShardReplacement> commits = new ArrayList<>();
    /** Whether replacements are executed, but fail for the caller. */
    public boolean losesAnswers;

    /** If present, replacements are refused for this reason. */
    public Optional<RefusalReason> refusal = Optional.empty();

    public static BlobLayout layout(RedundancyScheme scheme, Map<Integer, ShardPlacement> shards) {
        return new BlobLayout(BlobId.create(Instant.EPOCH), 1_000, scheme, 1_024, shards);
    }

    public BlobLayout live(BlobLayout layout) {
        blobs.put(layout.blob(), new BlobStatus.Live(layout, 1));
        return layout;
    }

    public BlobLayout dead(BlobLayout layout) {
        blobs.put(layout.blob(), new BlobStatus.Dead(layout, Duration.ZERO));
        return layout;
    }

    @Override
    public synchronized BlobStatus lookUp(BlobId blob) {
        return blobs.getOrDefault(blob, new BlobStatus.Unknown());
    }

    @Override
    public Map<BlobId, BlobStatus> lookUp(Set<BlobId> ids) {
        batches.add(ids.size());
        if (ids.stream().anyMatch(failing::contains)) {
            throw new IllegalStateException("a layout is corrupt");
        }
        return ids.stream().collect(Collectors.toMap(Function.identity(), blob -> lookUp(blob)));
    }

    @Override
    public Set<BlobId> forget(Map<BlobId, List<ShardId>> gone) {
        return gone.keySet().stream()
                .filter(blob -> forget(blob, gone.getOrDefault(blob, List.of())))
                .collect(Collectors.toSet());
    }

    private boolean forget(BlobId blob, List<ShardId> shards) {
        if (!(lookUp(blob) instanceof BlobStatus.Dead dead)) {
            return lookUp(blob) instanceof BlobStatus.Unknown;
        }
        Map<Integer, ShardPlacement> left = new HashMap<>(dead.layout().shards());
        left.values().removeIf(placement -> shards.contains(placement.shard()));
        if (left.isEmpty()) {
            blobs.remove(blob);
            return true;
        }
        blobs.put(blob, new BlobStatus.Dead(dead.layout().withShards(left), Duration.ZERO));
        return false;
    }

    /** The repair of another worker. */
    public synchronized boolean swap(BlobId blob, int slot, int placementVersion, ShardPlacement fresh) {
        if (!(lookUp(blob) instanceof BlobStatus.Live live) || live.placementVersion() != placementVersion) {
            return false;
        }
        Map<Integer, ShardPlacement> shards = new HashMap<>(live.layout().shards());
        shards.put(slot, fresh);
        blobs.put(blob, new BlobStatus.Live(live.layout().withShards(shards), placementVersion + 1));
        return true;
    }

    @Override
    public synchronized boolean replace(ShardReplacement replacement) {
        BlobLayout replacements = replacement.shards();
        int placementVersion = replacement.placementVersion();
        if (refusal.isPresent()) {
            throw refusal.get().failure();
        }
        if (!(lookUp(replacements.blob()) instanceof BlobStatus.Live live)
                || live.placementVersion() != placementVersion) {
            return false;
        }
        Map<Integer, ShardPlacement> shards = new HashMap<>(
                live.layout().scheme().equals(replacements.scheme())
                        ? live.layout().shards()
                        : Map.of());
        shards.putAll(replacements.shards());
        blobs.put(replacements.blob(), new BlobStatus.Live(replacements.withShards(shards), placementVersion + 1));
        neededSpace.add(replacement.needsSpace());
        commits.add(replacement);
        if (losesAnswers) {
            throw new ServiceFailure(ServiceFailure.Kind.UNAVAILABLE, "NO_ANSWER", "the answer was lost");
        }
        return true;
    }

    @Override
    public List<BlobStatus.Live> liveBlobs(BlobId after, BlobId last, int limit) {
        return new TreeMap<>(blobs)
                .subMap(after, false, last, true).values().stream()
                        .filter(BlobStatus.Live.class::isInstance)
                        .map(BlobStatus.Live.class::cast)
                        .limit(limit)
                        .toList();
    }

    @Override
    public Set<ShardId> garbage(DriveId drive, List<ShardId> shards) {
        Set<ShardId> referred = blobs.values().stream()
                .flatMap(record -> switch (record) {
                    case BlobStatus.Live live -> live.layout().shards().values().stream();
                    case BlobStatus.Dead dead -> dead.layout().shards().values().stream();
                    case BlobStatus.Unknown _ -> java.util.stream.Stream.<ShardPlacement>empty();
                })
                .filter(placement -> placement.drive().equals(drive))
                .map(ShardPlacement::shard)
                .collect(Collectors.toSet());
        return shards.stream()
                .filter(shard -> old.contains(shard) && !referred.contains(shard))
                .collect(Collectors.toSet());
    }

    @Override
    public int noteBroken(DriveId drive, List<ShardId> shards, String reason) {
        broken.addAll(shards);
        return shards.size();
    }

    @Override
    public void noteIntact(BlobId blob, List<ShardId> shards) {
        intact.addAll(shards);
    }
}
