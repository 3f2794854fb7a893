package dev.anvil.cluster.peer;

import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.DeleteShardsRequest;
import dev.anvil.storage.v1.DescribeDrivesRequest;
import dev.anvil.storage.v1.DriveStatus;
import dev.anvil.storage.v1.ListShardsRequest;
import dev.anvil.storage.v1.ShardServiceGrpc;
import io.grpc.ManagedChannel;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The state of the drives, as reported by their storage node. */
public final class DriveStates implements AutoCloseable {
    private final ManagedChannel channel;

    public DriveStates(String address, String clusterSecret) {
        ServiceCredential credential = new ServiceCredential(ClusterSecret.of(clusterSecret), InstantSource.system());
        channel = new ServiceChannelFactory(credential, new InProcessServers(), Optional.empty())
                .open(HostPort.parse("storage-node", address));
    }

    private List<DriveStatus> drives() {
        return ShardServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .describeDrives(DescribeDrivesRequest.getDefaultInstance())
                .getDrivesList();
    }

    /** Returns the ids of the first thousand shards of each drive. */
    public List<String> shards() {
        return drives().stream()
                .map(drive -> ListShardsRequest.newBuilder()
                        .setDriveId(drive.getDriveId())
                        .build())
                .flatMap(request ->
                        ShardServiceGrpc.newBlockingStub(channel).listShards(request).getShardsList().stream())
                .map(shard -> UuidBytes.toUuid(shard.getShardId()).toString())
                .toList();
    }

    /** Deletes a shard without telling the catalogue. */
    public void lose(String shard) {
        for (DriveStatus drive : drives()) {
            var _ = ShardServiceGrpc.newBlockingStub(channel)
                    .deleteShards(DeleteShardsRequest.newBuilder()
                            .setDriveId(drive.getDriveId())
                            .addShardIds(UuidBytes.of(UUID.fromString(shard)))
                            .build());
        }
    }

    public long liveBytes() {
        return drives().stream().mapToLong(DriveStatus::getLiveBytes).sum();
    }

    /** Returns whether every drive has completed a scrub since this time. */
    public boolean areScrubbedSince(long epochMillis) {
        return drives().stream().allMatch(drive -> drive.getScrubbedMillis() > epochMillis);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
