package dev.anvil.gateway.admin;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.DamagedBlob;
import dev.anvil.admin.v1.MissingShard;
import dev.anvil.admin.v1.PartialBlob;
import dev.anvil.admin.v1.VerifyBlobsRequest;
import dev.anvil.admin.v1.VerifyBlobsResponse;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.blob.peer.GrpcDriveContentsClient;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.BlobProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.BlobPlacement;
import dev.anvil.metadata.v1.ListPlacementsResponse;
import dev.anvil.metadata.v1.LookUpBlobsRequest;
import dev.anvil.metadata.v1.NoteBrokenShardsRequest;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.storage.v1.VerifyUnitsResponse.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * One call of {@code anvil admin verify --contents}. It takes the stripes of a page of blobs in their order until one
 * drive has enough to do, lets the drives read their units at the same time, and judges each blob by its weakest
 * stripe.
 *
 * <p>The gateway keeps nothing between calls. If a call ends inside a blob, the position and the findings travel with
 * the client, so any gateway can continue at any later time.
 */
final class ContentVerification {
    /** A rotating disk reads this many scattered units well within the timeout, even with a tenth of its time. */
    static final int UNITS_PER_DRIVE = 128;

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_CONCURRENT_DRIVES = 64;

    /** The catalogue accepts the ids of gateways whose clocks are this far ahead. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    /** A stripe that is certainly lost counts before one that only lacks drives. */
    private static final Comparator<DamagedBlob> WEAKEST_FIRST = Comparator.comparing(
                    (DamagedBlob blob) -> blob.getPresent() + blob.getUnknown() >= blob.getData())
            .thenComparingInt(blob -> blob.getPresent() - blob.getData());

    /** The stripes of a blob from {@code first} up to {@code end}, and what is known about the earlier ones. */
    private record Section(BlobLayout blob, int first, int end, Optional<DamagedBlob> earlier) {
        ByteString id() {
            return IdBytesConverter.of(blob.blob());
        }

        long offsetOf(int stripe) {
            return Math.min(blob.length(), stripe * stripeBytes(blob));
        }
    }

    private final BlobCatalogueBlockingStub catalogue;
    private final GrpcDriveContentsClient drives;
    private final Map<DriveId, List<ShardUnitRange>> ranges = new HashMap<>();
    private final Map<ShardPlacement, Result> results = new HashMap<>();
    private final Map<DriveId, ShardException> silent = new ConcurrentHashMap<>();
    private final Map<String, List<ByteString>> brokenByDrive = new HashMap<>();

    ContentVerification(BlobCatalogueBlockingStub catalogue, GrpcDriveContentsClient drives) {
        this.catalogue = catalogue;
        this.drives = drives;
    }

    VerifyBlobsResponse verify(VerifyBlobsRequest request, ListPlacementsResponse page, Instant now) {
        Instant until = request.getUntilMillis() == 0
                ? now.plus(MAX_CLOCK_SKEW)
                : Instant.ofEpochMilli(request.getUntilMillis());
        List<ByteString> ids = page.getBlobsList().stream()
                .map(BlobPlacement::getBlobId)
                .takeWhile(id ->
                        !TimeOrderedUuid.creationTime(UuidBytes.toUuid(id)).isAfter(until))
                .toList();
        List<Section> sections = plan(ids, request.getPartial());
        ranges.keySet().stream()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_DRIVES, this::read))
                .forEach(results::putAll);
        Map<ByteString, BlobLayout> afterwards =
                liveLayouts(sections.stream().map(Section::id).toList());

        VerifyBlobsResponse.Builder response =
                VerifyBlobsResponse.newBuilder().setNext(request.getAfter()).setUntilMillis(until.toEpochMilli());
        silent.forEach((drive, failure) -> response.addSilent(Verification.silent(drive, failure)));
        for (Section section : sections) {
            BlobLayout current = afterwards.get(section.id());
            // A blob that was deleted meanwhile is passed over.
            if (current != null && !conclude(section, current, response)) {
                break;
            }
            response.setNext(section.id());
        }
        brokenByDrive.forEach(this::report);
        if (sections.isEmpty() && !ids.isEmpty()) {
            response.setNext(ids.getLast());
        }
        boolean endsInsidePage = !ids.isEmpty() && !response.getNext().equals(ids.getLast());
        return response.setMore(endsInsidePage || (page.getMore() && ids.size() == page.getBlobsCount()))
                .build();
    }

    /** Returns the sections of the live blobs up to the first one that is not read to its end. */
    private List<Section> plan(List<ByteString> ids, PartialBlob partial) {
        Map<ByteString, BlobLayout> layouts = liveLayouts(ids);
        List<Section> sections = new ArrayList<>();
        for (ByteString id : ids.stream().filter(layouts::containsKey).toList()) {
            BlobLayout blob = Objects.requireNonNull(layouts.get(id));
            PartialBlob begun = id.equals(partial.getBlobId()) ? partial : PartialBlob.getDefaultInstance();
            int stripes = Math.toIntExact(Math.ceilDiv(blob.length(), stripeBytes(blob)));
            int first = Math.clamp(begun.getOffset() / stripeBytes(blob), 0, stripes);
            int end = Math.min(stripes, first + remainingUnits(blob));
            sections.add(
                    new Section(blob, first, end, Optional.of(begun.getDamage()).filter(_ -> begun.hasDamage())));
            if (end > first) {
                blob.shards()
                        .values()
                        .forEach(shard -> ranges.computeIfAbsent(shard.drive(), _ -> new ArrayList<>())
                                .add(new ShardUnitRange(shard, first, end - first)));
            }
            if (end < stripes) {
                break;
            }
        }
        return sections;
    }

    private static long stripeBytes(BlobLayout blob) {
        return (long) blob.scheme().data() * blob.unitBytes();
    }

    /** Returns how many more units the busiest drive of the blob may read. */
    private int remainingUnits(BlobLayout blob) {
        return UNITS_PER_DRIVE
                - blob.drives().values().stream()
                        .mapToInt(drive -> ranges.getOrDefault(drive, List.of()).stream()
                                .mapToInt(ShardUnitRange::stripes)
                                .sum())
                        .max()
                        .orElse(0);
    }

    private Map<ShardPlacement, Result> read(DriveId drive) {
        List<ShardUnitRange> asked = ranges.getOrDefault(drive, List.of());
        Map<ShardPlacement, Result> found = new HashMap<>();
        try {
            List<Result> answers = drives.verify(drive, asked, READ_TIMEOUT);
            for (int i = 0; i < asked.size(); i++) {
                found.put(asked.get(i).shard(), answers.get(i));
            }
        } catch (ShardException e) {
            silent.put(drive, e);
        }
        return found;
    }

    /** Adds the findings of the section to the response, and returns whether its blob has been read to the end. */
    private boolean conclude(Section section, BlobLayout current, VerifyBlobsResponse.Builder response) {
        BlobLayout blob = section.blob();
        // Shards that were replaced meanwhile may be gone for a good reason, so the next call reads their successors.
        int reached = current.equals(blob) ? section.end() : section.first();
        Optional<DamagedBlob> damage = section.earlier();
        if (reached > section.first()) {
            damage = Stream.concat(damage.stream(), judge(section).stream()).reduce(ContentVerification::merge);
            long bytes = section.offsetOf(reached) - section.offsetOf(section.first());
            response.setReadBytes(response.getReadBytes()
                    + Math.ceilDiv(bytes, blob.scheme().data()) * blob.shards().size());
        }
        if (section.offsetOf(reached) < blob.length()) {
            PartialBlob.Builder partial = response.getPartialBuilder();
            partial.setBlobId(section.id()).setOffset(section.offsetOf(reached));
            damage.ifPresent(partial::setDamage);
            return false;
        }
        response.setBlobs(response.getBlobs() + 1);
        damage.ifPresent(response::addDamaged);
        return true;
    }

    private Optional<DamagedBlob> judge(Section section) {
        BlobLayout blob = section.blob();
        DamagedBlob.Builder damage = DamagedBlob.newBuilder()
                .setBlobId(section.id())
                .setData(blob.scheme().data());
        blob.missingSlots().forEach(slot -> damage.addMissingBuilder().setSlot(slot));
        int answered = 0;
        int[] badUnits = new int[section.end() - section.first()];
        for (Map.Entry<Integer, ShardPlacement> shard : new TreeMap<>(blob.shards()).entrySet()) {
            Result result = results.get(shard.getValue());
            if (result == null) {
                damage.setUnknown(damage.getUnknown() + 1);
                continue;
            }
            answered += result.getMissing() ? 0 : 1;
            result.getBadStripesList().forEach(stripe -> badUnits[stripe - section.first()]++);
            if (result.getMissing() || result.getDamaged() || result.getBadStripesCount() > 0) {
                MissingShard broken = Verification.missing(shard.getKey(), shard.getValue(), !result.getMissing());
                damage.addMissing(broken);
                brokenByDrive
                        .computeIfAbsent(broken.getDriveId(), _ -> new ArrayList<>())
                        .add(broken.getShardId());
            }
        }
        damage.setPresent(answered - Arrays.stream(badUnits).max().orElse(0));
        boolean fine = damage.getPresent() == blob.scheme().shards() && damage.getMissingCount() == 0;
        return fine ? Optional.empty() : Optional.of(damage.build());
    }

    /** Returns the numbers of the weaker section, with the missing shards of both. */
    private static DamagedBlob merge(DamagedBlob earlier, DamagedBlob later) {
        Map<Integer, MissingShard> missing = new TreeMap<>();
        Stream.of(earlier, later)
                .flatMap(damage -> damage.getMissingList().stream())
                .forEach(shard -> missing.put(shard.getSlot(), shard));
        return (WEAKEST_FIRST.compare(earlier, later) <= 0 ? earlier : later)
                .toBuilder().clearMissing().addAllMissing(missing.values()).build();
    }

    private void report(String drive, List<ByteString> shards) {
        NoteBrokenShardsRequest request = NoteBrokenShardsRequest.newBuilder()
                .setDriveId(drive)
                .addAllShardIds(shards)
                .setReason("verification of the contents")
                .build();
        var _ = callOnce(() -> catalogue.noteBrokenShards(request));
    }

    private Map<ByteString, BlobLayout> liveLayouts(List<ByteString> ids) {
        LookUpBlobsRequest request =
                LookUpBlobsRequest.newBuilder().addAllBlobIds(ids).build();
        Map<ByteString, BlobLayout> layouts = new HashMap<>();
        callOnce(() -> catalogue.lookUpBlobs(request)).getBlobsList().forEach(status -> {
            if (BlobProtoConverter.status(status) instanceof BlobStatus.Live live) {
                layouts.put(IdBytesConverter.of(live.layout().blob()), live.layout());
            }
        });
        return layouts;
    }
}
