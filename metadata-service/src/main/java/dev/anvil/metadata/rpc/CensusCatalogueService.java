package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.redundancy.AuditRange;
import dev.anvil.catalogue.redundancy.BlobIdRange;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.census.AuditRounds;
import dev.anvil.metadata.census.CensusCounter;
import dev.anvil.metadata.census.CensusReader;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.AdvanceCensusRequest;
import dev.anvil.metadata.v1.AdvanceCensusResponse;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueImplBase;
import dev.anvil.metadata.v1.FinishAuditRangeRequest;
import dev.anvil.metadata.v1.FinishAuditRangeResponse;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.RequestAuditRequest;
import dev.anvil.metadata.v1.RequestAuditResponse;
import dev.anvil.metadata.v1.TakeAuditRangeRequest;
import dev.anvil.metadata.v1.TakeAuditRangeResponse;
import dev.anvil.model.DriveId;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service for the census of blobs, which workers advance and gateways read. */
@GrpcService
@ConditionalOnRegionalDatabase
final class CensusCatalogueService extends CensusCatalogueImplBase {
    private final CensusCounter counter;
    private final CensusReader reader;
    private final AuditRounds audit;

    CensusCatalogueService(CensusCounter counter, CensusReader reader, AuditRounds audit) {
        this.counter = counter;
        this.reader = reader;
        this.audit = audit;
    }

    @Override
    public void getCensus(GetCensusRequest request, StreamObserver<GetCensusResponse> observer) {
        respond(observer, () -> {
            DriveTopology drives = read(request.getDrives(), CensusProtoConverter::topology);
            Optional<Tolerance> ofNewBlobs = request.hasNewBlobs()
                    ? Optional.of(CensusProtoConverter.tolerance(request.getNewBlobs()))
                    : Optional.empty();
            return CensusProtoConverter.message(reader.read(drives, ofNewBlobs));
        });
    }

    @Override
    public void advanceCensus(AdvanceCensusRequest request, StreamObserver<AdvanceCensusResponse> observer) {
        respond(observer, () -> {
            DriveTopology drives = read(request.getDrives(), CensusProtoConverter::topology);
            return CensusProtoConverter.message(
                    request.getSkipCount() ? counter.shareLosses(drives) : counter.advance(drives));
        });
    }

    @Override
    public void takeAuditRange(TakeAuditRangeRequest request, StreamObserver<TakeAuditRangeResponse> observer) {
        respond(observer, () -> {
            TakeAuditRangeResponse.Builder response = TakeAuditRangeResponse.newBuilder();
            audit.take(Duration.ofSeconds(Integer.toUnsignedLong(request.getIntervalSeconds())))
                    .ifPresent(range -> response.setAfter(
                                    IdBytesConverter.of(range.ids().after()))
                            .setLast(IdBytesConverter.of(range.ids().last()))
                            .setRound(range.round()));
            return response.build();
        });
    }

    @Override
    public void finishAuditRange(FinishAuditRangeRequest request, StreamObserver<FinishAuditRangeResponse> observer) {
        respond(observer, () -> {
            BlobIdRange ids = new BlobIdRange(
                    read(request.getAfter(), IdBytesConverter::blob), read(request.getLast(), IdBytesConverter::blob));
            audit.finish(new AuditRange(ids, request.getRound()));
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
