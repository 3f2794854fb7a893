package dev.anvil.storage.rpc;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardSummary;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.UrgencyHeader;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.peer.MembershipProtoConverter;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.drive.DriveChanges;
import dev.anvil.storage.drive.LocalDrive;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.drive.RolloutGate;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.SealedShard;
import dev.anvil.storage.v1.CheckShardsRequest;
import dev.anvil.storage.v1.CheckShardsResponse;
import dev.anvil.storage.v1.CloseDriveRequest;
import dev.anvil.storage.v1.ConfirmStartRequest;
import dev.anvil.storage.v1.ConfirmStartResponse;
import dev.anvil.storage.v1.DeleteShardsRequest;
import dev.anvil.storage.v1.DeleteShardsResponse;
import dev.anvil.storage.v1.DeletionReason;
import dev.anvil.storage.v1.DescribeDrivesRequest;
import dev.anvil.storage.v1.DescribeDrivesResponse;
import dev.anvil.storage.v1.DriveState;
import dev.anvil.storage.v1.DriveStatus;
import dev.anvil.storage.v1.ListCorruptShardsRequest;
import dev.anvil.storage.v1.ListCorruptShardsResponse;
import dev.anvil.storage.v1.ListShardsRequest;
import dev.anvil.storage.v1.ListShardsResponse;
import dev.anvil.storage.v1.OpenDriveRequest;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardEntry;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.ShardUnit;
import dev.anvil.storage.v1.SmallRead;
import dev.anvil.storage.v1.SmallReadAnswer;
import dev.anvil.storage.v1.SummarizeShardsRequest;
import dev.anvil.storage.v1.SummarizeShardsResponse;
import dev.anvil.storage.v1.VerifyUnitsRequest;
import dev.anvil.storage.v1.VerifyUnitsResponse;
import dev.anvil.storage.v1.WriteAnswer;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service that gives gateways and workers access to the node's shards. */
@GrpcService
final class ShardService implements BindableService, ShardServiceGrpc.AsyncService {
    private static final Logger DELETIONS = LoggerFactory.getLogger("anvil.deletions");
    private static final int MAX_DELETES = 1_000;
    private static final int MAX_PAGE = 10_000;
    private static final int DEFAULT_PAGE = 1_000;

    private final LocalDrives drives;
    private final DriveChanges changes;
    private final WriteStreams writes;
    private final SmallReadStreams smallReads;
    private final UnsentUnits unsent;
    private final DirectBufferPool buffers;
    private final RolloutGate gate;

    ShardService(
            LocalDrives drives,
            DriveChanges changes,
            WriteStreams writes,
            SmallReadStreams smallReads,
            UnsentUnits unsent,
            DirectBufferPool buffers,
            RolloutGate gate) {
        this.drives = drives;
        this.changes = changes;
        this.writes = writes;
        this.smallReads = smallReads;
        this.unsent = unsent;
        this.buffers = buffers;
        this.gate = gate;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerInterceptors.intercept(ShardServiceGrpc.bindService(this), new UrgencyHeader(), writes);
    }

    @Override
    public StreamObserver<SmallRead> readSmallUnits(StreamObserver<SmallReadAnswer> out) {
        return smallReads.open((ServerCallStreamObserver<SmallReadAnswer>) out);
    }

    @Override
    public StreamObserver<WriteFrame> writeShards(StreamObserver<WriteAnswer> out) {
        return writes.open(out);
    }

    @Override
    public void readShard(ReadShardRequest request, StreamObserver<ShardUnit> out) {
        handle(out, () -> {
            UnitCursor units = new UnitCursor(drives, request, UrgencyHeader.current(), buffers);
            ServerCallStreamObserver<ShardUnit> call = (ServerCallStreamObserver<ShardUnit>) out;
            new ReadStream(units, call, unsent.permits(UrgencyHeader.current())).start();
        });
    }

    @Override
    public void deleteShards(DeleteShardsRequest request, StreamObserver<DeleteShardsResponse> out) {
        handle(out, () -> {
            if (request.getShardIdsCount() > MAX_DELETES) {
                throw ServiceFailure.invalid("at most " + MAX_DELETES + " shards can be deleted per request, not "
                        + request.getShardIdsCount());
            }
            Drive drive = drive(request.getDriveId());
            IdProtoConverter.stamp(request.getCatalogue())
                    .ifPresent(
                            dependsOnCatalogue(request.getReason()) ? drive::requireUpToDate : drive::requireCatalogue);
            List<ShardId> shards = request.getShardIdsList().stream()
                    .map(IdProtoConverter::shard)
                    .toList();
            Urgency urgency =
                    dependsOnCatalogue(request.getReason()) ? drive.urgencyOfFreeing() : UrgencyHeader.current();
            int deleted = drive.budget().call(urgency, () -> drive.deleteInSteps(shards));
            logDeletion(request.getDriveId(), shards, request.getReason(), deleted);
            out.onNext(DeleteShardsResponse.newBuilder().setDeleted(deleted).build());
            out.onCompleted();
        });
    }

    /** Logs the rare deletions by the sweep at INFO, the others at DEBUG. */
    private static void logDeletion(String drive, List<ShardId> shards, DeletionReason reason, int deleted) {
        Level level = switch (reason) {
            case DELETION_REASON_RECLAIM, DELETION_REASON_ABANDONED_WRITE -> Level.DEBUG;
            case DELETION_REASON_SWEEP, DELETION_REASON_UNSPECIFIED, UNRECOGNIZED -> Level.INFO;
        };
        DELETIONS
                .atLevel(level)
                .log("Deleted shards: {} of {} from drive {} ({}): {}", deleted, shards.size(), drive, reason, shards);
    }

    /**
     * Whether the catalogue decided on this deletion. A catalogue restored from a backup must not delete such shards.
     */
    private static boolean dependsOnCatalogue(DeletionReason reason) {
        return switch (reason) {
            case DELETION_REASON_ABANDONED_WRITE -> false;
            case DELETION_REASON_RECLAIM, DELETION_REASON_SWEEP, DELETION_REASON_UNSPECIFIED, UNRECOGNIZED -> true;
        };
    }

    @Override
    public void listShards(ListShardsRequest request, StreamObserver<ListShardsResponse> out) {
        handle(out, () -> {
            Optional<ShardId> after = request.getAfter().isEmpty()
                    ? Optional.empty()
                    : Optional.of(IdProtoConverter.shard(request.getAfter()));
            int limit = request.getLimit() == 0 ? DEFAULT_PAGE : request.getLimit();
            if (limit < 0 || limit > MAX_PAGE) {
                throw ServiceFailure.invalid("a page has at most " + MAX_PAGE + " shards");
            }
            Drive drive = drive(request.getDriveId());
            IdProtoConverter.stamp(request.getCatalogue()).ifPresent(drive::requireUpToDate);
            List<SealedShard> page = drive.budget().call(Urgency.BACKGROUND, () -> drive.list(after, limit + 1));
            ListShardsResponse.Builder response =
                    ListShardsResponse.newBuilder().setMore(page.size() > limit);
            page.stream()
                    .limit(limit)
                    .map(shard -> ShardEntry.newBuilder()
                            .setShardId(IdProtoConverter.bytes(shard.id()))
                            .setLength(shard.length()))
                    .forEach(response::addShards);
            out.onNext(response.build());
            out.onCompleted();
        });
    }

    @Override
    public void checkShards(CheckShardsRequest request, StreamObserver<CheckShardsResponse> out) {
        handle(out, () -> {
            if (request.getShardIdsCount() > MAX_PAGE) {
                throw ServiceFailure.invalid("at most " + MAX_PAGE + " shards can be checked per request");
            }
            Drive drive = drive(request.getDriveId());
            IdProtoConverter.stamp(request.getCatalogue()).ifPresent(drive::requireCatalogue);
            CheckShardsResponse.Builder response = CheckShardsResponse.newBuilder();
            List<ShardId> shards = request.getShardIdsList().stream()
                    .map(IdProtoConverter::shard)
                    .toList();
            try (var _ = drive.budget().use(Urgency.BACKGROUND)) {
                for (ShardId shard : drive.missing(shards)) {
                    response.addMissing(IdProtoConverter.bytes(shard));
                    if (drive.stores(shard)) {
                        response.addDamaged(IdProtoConverter.bytes(shard));
                    }
                }
            }
            out.onNext(response.build());
            out.onCompleted();
        });
    }

    @Override
    public void verifyUnits(VerifyUnitsRequest request, StreamObserver<VerifyUnitsResponse> out) {
        handle(out, () -> {
            Drive drive = drive(request.getDriveId());
            IdProtoConverter.stamp(request.getCatalogue()).ifPresent(drive::requireCatalogue);
            out.onNext(new UnitVerifier(drive, buffers).verify(request.getRangesList()));
            out.onCompleted();
        });
    }

    @Override
    public void summarizeShards(SummarizeShardsRequest request, StreamObserver<SummarizeShardsResponse> out) {
        handle(out, () -> {
            Drive drive = drive(request.getDriveId());
            IdProtoConverter.stamp(request.getCatalogue()).ifPresent(drive::requireCatalogue);
            ShardSummary summary = drive.budget()
                    .call(
                            Urgency.BACKGROUND,
                            () -> drive.summarize(
                                    request.getFromMillis(), request.getUntilMillis(), request.getLimit()));
            out.onNext(SummarizeShardsResponse.newBuilder()
                    .setCount(summary.count())
                    .setHash(summary.hash())
                    .build());
            out.onCompleted();
        });
    }

    @Override
    public void listCorruptShards(ListCorruptShardsRequest request, StreamObserver<ListCorruptShardsResponse> out) {
        handle(out, () -> {
            Drive drive = drive(request.getDriveId());
            IdProtoConverter.stamp(request.getCatalogue()).ifPresent(drive::noteEpoch);
            ListCorruptShardsResponse.Builder response = ListCorruptShardsResponse.newBuilder()
                    .setEpoch(drive.superblock().epoch());
            drive.corrupt(DEFAULT_PAGE).forEach(shard -> response.addShardIds(IdProtoConverter.bytes(shard)));
            out.onNext(response.build());
            out.onCompleted();
        });
    }

    @Override
    public void describeDrives(DescribeDrivesRequest request, StreamObserver<DescribeDrivesResponse> out) {
        out.onNext(DescribeDrivesResponse.newBuilder()
                .setNodeId(drives.node().toString())
                .addAllDrives(drives.all().stream().map(ShardService::statusOf).toList())
                .build());
        out.onCompleted();
    }

    @Override
    public void confirmStart(ConfirmStartRequest request, StreamObserver<ConfirmStartResponse> out) {
        handle(out, () -> {
            NodeId gateway = RequestArguments.read(request.getGatewayId(), NodeId::parse);
            boolean checksObjects = request.getNodeId().equals(drives.node().toString())
                    && !gate.isOpen()
                    && gate.confirmReach(gateway);
            if (checksObjects && request.hasObstacle()) {
                gate.reportObstacle(request.getObstacle());
            }
            out.onNext(ConfirmStartResponse.newBuilder()
                    .setAsksForObstacle(checksObjects)
                    .build());
            out.onCompleted();
        });
    }

    @Override
    public void openDrive(OpenDriveRequest request, StreamObserver<DriveStatus> out) {
        handle(out, () -> {
            out.onNext(statusOf(changes.add(folder(request.getPath()), request.getAnyFolder())));
            out.onCompleted();
        });
    }

    @Override
    public void previewDrive(OpenDriveRequest request, StreamObserver<dev.anvil.admin.v1.Drive> out) {
        handle(out, () -> {
            List<Path> earlier = request.getEarlierPathsList().stream()
                    .map(ShardService::folder)
                    .toList();
            out.onNext(MembershipProtoConverter.drive(
                    changes.preview(folder(request.getPath()), earlier, request.getAnyFolder())));
            out.onCompleted();
        });
    }

    private static Path folder(String path) {
        return Path.of(path).toAbsolutePath().normalize();
    }

    @Override
    public void closeDrive(CloseDriveRequest request, StreamObserver<DriveStatus> out) {
        handle(out, () -> {
            out.onNext(statusOf(changes.release(IdProtoConverter.drive(request.getDriveId()))));
            out.onCompleted();
        });
    }

    private Drive drive(String text) {
        DriveId id = IdProtoConverter.drive(text);
        return drives.find(id).orElseThrow(() -> StorageFailureMapping.unknownDrive(id));
    }

    private static void handle(StreamObserver<?> out, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            out.onError(StorageFailureMapping.toStatus(e));
        }
    }

    /** Converts the state of a drive to its protobuf message. */
    private static DriveStatus statusOf(LocalDrive drive) {
        DriveStatus.Builder message =
                DriveStatus.newBuilder().setPath(drive.folder().toString());
        return switch (drive) {
            case LocalDrive.Refused refused ->
                message.setDriveId(refused.id().map(Object::toString).orElse(""))
                        .setState(DriveState.DRIVE_STATE_FAILED)
                        .setProblem(refused.problem())
                        .build();
            case LocalDrive.Loading loading ->
                message.setDriveId(loading.id().toString())
                        .setState(loading.hasFailed() ? DriveState.DRIVE_STATE_FAILED : DriveState.DRIVE_STATE_LOADING)
                        .setProblem(loading.load().describe())
                        .build();
            case LocalDrive.Open open -> describe(message, open).build();
        };
    }

    private static DriveStatus.Builder describe(DriveStatus.Builder message, LocalDrive.Open open) {
        var status = open.drive().status();
        return message.setDriveId(open.id().toString())
                .setState(stateOf(status))
                .setProblem(status.failure().orElse(String.join("; ", status.warnings())))
                .setCapacityBytes(status.totalBytes())
                .setUsedBytes(status.usedBytes())
                .setSealedShards(status.shards())
                .setLiveBytes(status.liveBytes())
                .setCorruptShards(status.quarantined())
                .setScrubbedMillis(status.scrubbed().toEpochMilli());
    }

    private static DriveState stateOf(dev.anvil.storage.engine.DriveStatus status) {
        if (status.failure().isPresent()) {
            return DriveState.DRIVE_STATE_FAILED;
        }
        return status.isFull() ? DriveState.DRIVE_STATE_FULL : DriveState.DRIVE_STATE_UP;
    }
}
