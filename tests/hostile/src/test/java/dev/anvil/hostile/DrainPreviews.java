package dev.anvil.hostile;

import dev.anvil.admin.v1.GetDrainPreviewRequest;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Asks many times at once what the drain of a drive costs, for which the catalogue reads many blobs. */
record DrainPreviews(Target target) implements Attack {
    @Override
    public void round(SplittableRandom random, Deadline deadline) {
        try (GatewayConnection server = target.connect()) {
            String drive = Listings.nodes(server.administration())
                    .getFirst()
                    .drives()
                    .getFirst()
                    .driveId();
            IntStream.range(0, Many.REQUESTS_OF_ONE_USER)
                    .mapToObj(_ -> CompletableFuture.runAsync(() -> preview(server, drive), Thread::startVirtualThread))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static void preview(GatewayConnection server, String drive) {
        try {
            var _ = server.administration()
                    .nodes()
                    .getDrainPreview(
                            GetDrainPreviewRequest.newBuilder().setNodeId(drive).build());
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (code != Status.Code.UNAVAILABLE && code != Status.Code.RESOURCE_EXHAUSTED) {
                throw e;
            }
        }
    }
}
