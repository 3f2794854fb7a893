package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.metadata.v1.BlobState;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardPlacement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts blobs and the locations of their shards. */
public final class BlobProtoConverter {
    private BlobProtoConverter() {}

    public static dev.anvil.metadata.v1.BlobLayout message(BlobLayout layout) {
        return dev.anvil.metadata.v1.BlobLayout.newBuilder()
                .setBlobId(IdBytesConverter.of(layout.blob()))
                .setLength(layout.length())
                .setScheme(dev.anvil.metadata.v1.Scheme.newBuilder()
                        .setData(layout.scheme().data())
                        .setParity(layout.scheme().parity()))
                .setUnitBytes(layout.unitBytes())
                .addAllShards(messages(layout.shards(), layout.scheme().shards()))
                .build();
    }

    public static BlobLayout layout(dev.anvil.metadata.v1.BlobLayout message) {
        return new BlobLayout(
                IdBytesConverter.blob(message.getBlobId()),
                message.getLength(),
                new RedundancyScheme(
                        message.getScheme().getData(), message.getScheme().getParity()),
                message.getUnitBytes(),
                shards(message.getShardsList()));
    }

    /** Messages contain an entry for each slot, which is empty if the shard was not written or is lost. */
    public static List<dev.anvil.metadata.v1.ShardPlacement> messages(Map<Integer, ShardPlacement> shards, int slots) {
        var messages = new ArrayList<dev.anvil.metadata.v1.ShardPlacement>(slots);
        for (int slot = 0; slot < slots; slot++) {
            ShardPlacement shard = shards.get(slot);
            messages.add(shard == null ? dev.anvil.metadata.v1.ShardPlacement.getDefaultInstance() : message(shard));
        }
        return messages;
    }

    public static Map<Integer, ShardPlacement> shards(List<dev.anvil.metadata.v1.ShardPlacement> messages) {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < messages.size(); slot++) {
            if (!messages.get(slot).getShardId().isEmpty()) {
                shards.put(slot, shard(messages.get(slot)));
            }
        }
        return shards;
    }

    public static dev.anvil.metadata.v1.ShardPlacement message(ShardPlacement shard) {
        return dev.anvil.metadata.v1.ShardPlacement.newBuilder()
                .setDriveId(shard.drive().toString())
                .setShardId(IdBytesConverter.of(shard.shard()))
                .build();
    }

    public static ShardPlacement shard(dev.anvil.metadata.v1.ShardPlacement message) {
        return new ShardPlacement(DriveId.parse(message.getDriveId()), IdBytesConverter.shard(message.getShardId()));
    }

    static dev.anvil.metadata.v1.PartLayout message(PartLayout part) {
        return dev.anvil.metadata.v1.PartLayout.newBuilder()
                .setPartNumber(part.number())
                .setOffset(part.offset())
                .setBlob(message(part.blob()))
                .build();
    }

    static PartLayout part(dev.anvil.metadata.v1.PartLayout message) {
        return new PartLayout(message.getPartNumber(), message.getOffset(), layout(message.getBlob()));
    }

    public static dev.anvil.metadata.v1.BlobPlacement message(BlobPlacement placement) {
        return dev.anvil.metadata.v1.BlobPlacement.newBuilder()
                .setBlobId(IdBytesConverter.of(placement.blob()))
                .addAllShards(messages(placement.shards(), placement.slots()))
                .addAllReportedShardIds(IdBytesConverter.ofShards(List.copyOf(placement.reported())))
                .build();
    }

    public static BlobPlacement placement(dev.anvil.metadata.v1.BlobPlacement message) {
        return new BlobPlacement(
                IdBytesConverter.blob(message.getBlobId()),
                message.getShardsCount(),
                shards(message.getShardsList()),
                Set.copyOf(IdBytesConverter.shards(message.getReportedShardIdsList())));
    }

    public static dev.anvil.metadata.v1.BlobStatus message(BlobStatus status) {
        var message = dev.anvil.metadata.v1.BlobStatus.newBuilder();
        return switch (status) {
            case BlobStatus.Live live ->
                message.setState(BlobState.BLOB_STATE_LIVE)
                        .setLayout(message(live.layout()))
                        .setPlacementVersion(live.placementVersion())
                        .setDamaged(live.damaged())
                        .build();
            case BlobStatus.Dead dead ->
                message.setState(BlobState.BLOB_STATE_DEAD)
                        .setLayout(message(dead.layout()))
                        .setReclaimableInMillis(dead.reclaimableIn().toMillis())
                        .build();
            case BlobStatus.Unknown _ ->
                message.setState(BlobState.BLOB_STATE_UNKNOWN).build();
        };
    }

    public static BlobStatus status(dev.anvil.metadata.v1.BlobStatus message) {
        return switch (message.getState()) {
            case BLOB_STATE_LIVE ->
                new BlobStatus.Live(layout(message.getLayout()), message.getPlacementVersion(), message.getDamaged());
            case BLOB_STATE_DEAD ->
                new BlobStatus.Dead(layout(message.getLayout()), Duration.ofMillis(message.getReclaimableInMillis()));
            case BLOB_STATE_UNKNOWN -> new BlobStatus.Unknown();
            case BLOB_STATE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException("unknown state of a blob: " + message.getState());
        };
    }
}
