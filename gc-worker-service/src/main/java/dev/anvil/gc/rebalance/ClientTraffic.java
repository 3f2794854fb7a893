package dev.anvil.gc.rebalance;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficBlockingStub;
import io.grpc.Channel;
import java.time.Instant;

/** Requests for objects and listings, with their bytes in both directions. Repairs and moves give way to them. */
public record ClientTraffic(long requests, long bytes) {
    /** Returns what all gateways of the region have served since this time. */
    public static ClientTraffic since(Instant start, Channel metadata) {
        RecentTrafficBlockingStub traffic = RecentTrafficGrpc.newBlockingStub(metadata);
        GetTrafficRequest request = GetTrafficRequest.newBuilder()
                .setAfterMillis(start.toEpochMilli())
                .build();
        long requests = 0;
        long bytes = 0;
        for (TrafficSample sample : callOnce(() -> traffic.getTraffic(request)).getSamplesList()) {
            requests += sample.getReads() + sample.getWrites() + sample.getLists() + sample.getDeletes();
            bytes += sample.getReceivedBytes() + sample.getSentBytes();
        }
        return new ClientTraffic(requests, bytes);
    }
}
