package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.GetSpaceRequest;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.census.AuditRounds;
import dev.anvil.metadata.census.CensusCounter;
import dev.anvil.metadata.census.CensusReader;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.IdleCache;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.history.SpaceReader;
import dev.anvil.metadata.v1.AdvanceCensusRequest;
import dev.anvil.metadata.v1.AuditRange;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueImplBase;
import dev.anvil.metadata.v1.CensusStep;
import dev.anvil.metadata.v1.FinishAuditRangeResponse;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.RequestAuditRequest;
import dev.anvil.metadata.v1.RequestAuditResponse;
import dev.anvil.metadata.v1.TakeAuditRangeRequest;
import dev.anvil.model.DriveId;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service for the census of blobs, which workers advance and gateways read. */
@GrpcService
@ConditionalOnRegionalDatabase
final class CensusCatalogueService extends CensusCatalogueImplBase {
    private final CensusCounter counter;
    private final CensusReader reader;
    private final SpaceReader space;
    private final AuditRounds audit;
    private final IdleCache<GetCensusResponse> answers;
    private final IdleCache<CensusStep> steps;
    private final IdleCache<Optional<AuditRange>> dueAudits;

    CensusCatalogueService(
            CensusCounter counter,
            CensusReader reader,
            SpaceReader space,
            AuditRounds audit,
            RegionalDatabase database,
            InstantSource clock) {
        this.counter = counter;
        this.reader = reader;
        this.space = space;
        this.audit = audit;
        this.answers = new IdleCache<>(database, clock, answer -> answer.getCountedShare() >= 1);
        this.steps = new IdleCache<>(database, clock, step -> step.getIdle() && step.getComplete());
        this.dueAudits = new IdleCache<>(database, clock, Optional::isEmpty);
    }

    @Override
    public void getSpace(GetSpaceRequest request, StreamObserver<SpaceDescription> observer) {
        respond(observer, space::read);
    }

    @Override
    public void getCensus(GetCensusRequest request, StreamObserver<GetCensusResponse> observer) {
        respond(observer, () -> {
            DriveTopology drives = read(request.getDrives(), CensusProtoConverter::topology);
            Optional<Tolerance> ofNewBlobs = request.hasNewBlobs()
                    ? Optional.of(CensusProtoConverter.tolerance(request.getNewBlobs()))
                    : Optional.empty();
            return answers.get(request, () -> reader.read(drives, ofNewBlobs));
        });
    }

    @Override
    public void advanceCensus(AdvanceCensusRequest request, StreamObserver<CensusStep> observer) {
        respond(observer, () -> {
            DriveTopology drives = read(request.getDrives(), CensusProtoConverter::topology);
            counter.forgetLosses(read(request.getAwaitedDrivesList(), CensusProtoConverter::drives));
            return request.getSkipCount()
                    ? counter.shareLosses(drives)
                    : steps.get(drives, () -> {
                        audit.beginPostponed(drives);
                        return counter.advance(drives);
                    });
        });
    }

    @Override
    public void takeAuditRange(TakeAuditRangeRequest request, StreamObserver<AuditRange> observer) {
        respond(observer, () -> {
            Duration interval = Duration.ofSeconds(Integer.toUnsignedLong(request.getIntervalSeconds()));
            Optional<AuditRange> due = interval.toHours() == 0
                    ? audit.take(interval)
                    : dueAudits.get(interval.toHours(), () -> audit.take(interval));
            return due.orElseGet(AuditRange::getDefaultInstance);
        });
    }

    @Override
    public void finishAuditRange(AuditRange request, StreamObserver<FinishAuditRangeResponse> observer) {
        respond(observer, () -> {
            audit.finish(request);
            return FinishAuditRangeResponse.getDefaultInstance();
        });
    }

    @Override
    public void requestAudit(RequestAuditRequest request, StreamObserver<RequestAuditResponse> observer) {
        respond(observer, () -> {
            if (request.hasIncompleteDriveId()) {
                audit.beginFor(read(request.getIncompleteDriveId(), DriveId::parse));
            } else {
                audit.begin();
            }
            return RequestAuditResponse.getDefaultInstance();
        });
    }
}
