package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.blob.ScanStore;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.AdvanceLifecycleRequest;
import dev.anvil.metadata.v1.AdvanceLifecycleResponse;
import dev.anvil.metadata.v1.AdvanceSweepRequest;
import dev.anvil.metadata.v1.AdvanceSweepResponse;
import dev.anvil.metadata.v1.ScanCatalogueGrpc.ScanCatalogueImplBase;
import dev.anvil.metadata.v1.ShardRange;
import dev.anvil.metadata.v1.SummarizeRangeRequest;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class ScanCatalogueService extends ScanCatalogueImplBase {
    private static final long LAST_MILLIS_OF_IDS = (1L << 48) - 1;

    private final ScanStore scans;

    ScanCatalogueService(ScanStore scans) {
        this.scans = scans;
    }

    @Override
    public void summarizeRange(SummarizeRangeRequest request, StreamObserver<ShardRange> observer) {
        respond(observer, () -> {
            if (request.getFromMillis() < 0 || request.getFromMillis() >= LAST_MILLIS_OF_IDS) {
                throw ServiceFailure.invalid("no id has the time " + request.getFromMillis());
            }
            return scans.summarize(request.getFromMillis(), request.getRefresh());
        });
    }

    @Override
    public void advanceSweep(AdvanceSweepRequest request, StreamObserver<AdvanceSweepResponse> observer) {
        respond(observer, () -> {
            DriveId drive = RequestArguments.read(request.getDriveId(), DriveId::parse);
            if (request.getSettled() < 0) {
                throw ServiceFailure.invalid("the number of settled shards is negative: " + request.getSettled());
            }
            if (request.hasProgress()) {
                scans.saveSweep(drive, request.getProgress(), request.getSettled());
            }
            return scans.sweep(drive);
        });
    }

    @Override
    public void advanceLifecycle(AdvanceLifecycleRequest request, StreamObserver<AdvanceLifecycleResponse> observer) {
        respond(observer, () -> {
            BucketId bucket = RequestArguments.read(request.getBucketId(), IdBytesConverter::bucket);
            request.getDueMillisMap().keySet().forEach(key -> RequestArguments.read(key, ObjectKey::new));
            if (request.hasProgress()) {
                scans.saveLifecycle(bucket, request.getProgress(), request.getDueMillisMap());
            }
            return scans.lifecycle(bucket, request.getNowMillis());
        });
    }
}
