package dev.anvil.standalone.peer;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.ServiceAddresses;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.DescribeDrivesRequest;
import dev.anvil.storage.v1.DriveStatus;
import dev.anvil.storage.v1.ShardServiceGrpc;
import io.grpc.ManagedChannel;
import java.time.InstantSource;
import java.util.Optional;

/** Returns how many bytes of content the drives of an instance have, as reported by the storage node. */
public final class DriveBytes {
    private DriveBytes() {}

    public static long of(EnvFile services, String clusterSecret) {
        String address = ServiceAddresses.of(services).addresses().get("storage-node");
        ServiceCredential credential = new ServiceCredential(ClusterSecret.of(clusterSecret), InstantSource.system());
        ManagedChannel channel = new ServiceChannelFactory(credential, new InProcessServers(), Optional.empty())
                .open(HostPort.parse("storage-node", String.valueOf(address)));
        try {
            return ShardServiceGrpc.newBlockingStub(channel)
                    .describeDrives(DescribeDrivesRequest.getDefaultInstance())
                    .getDrivesList()
                    .stream()
                    .mapToLong(DriveStatus::getLiveBytes)
                    .sum();
        } finally {
            channel.shutdownNow();
        }
    }
}
