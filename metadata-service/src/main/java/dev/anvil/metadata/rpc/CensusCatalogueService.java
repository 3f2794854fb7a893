package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.census.CensusCounter;
import dev.anvil.metadata.census.CensusReader;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.v1.AdvanceCensusRequest;
import dev.anvil.metadata.v1.AdvanceCensusResponse;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.TakeAuditRangeRequest;
import dev.anvil.metadata.v1.TakeAuditRangeResponse;
import java.time.Duration;
import java.util.Optional;

/** The gRPC service for the census of blobs, which workers advance and gateways read. */
@RegionalComponent
final class CensusCatalogueService extends UnaryGrpcService {
    private final CensusCounter counter;
    private final CensusReader reader;

    CensusCatalogueService(CensusCounter counter, CensusReader reader) {
        super(CensusCatalogueGrpc.getServiceDescriptor());
        this.counter = counter;
        this.reader = reader;
    }

    GetCensusResponse getCensus(GetCensusRequest request) {
        DriveTopology drives = read(request.getDrives(), CensusProtoConverter::topology);
        Optional<Tolerance> ofNewBlobs = request.hasNewBlobs()
                ? Optional.of(CensusProtoConverter.tolerance(request.getNewBlobs()))
                : Optional.empty();
        return CensusProtoConverter.message(reader.read(drives, ofNewBlobs));
    }

    AdvanceCensusResponse advanceCensus(AdvanceCensusRequest request) {
        DriveTopology drives = read(request.getDrives(), CensusProtoConverter::topology);
        return CensusProtoConverter.message(
                request.getSkipCount() ? counter.shareLosses(drives) : counter.advance(drives));
    }

    TakeAuditRangeResponse takeAuditRange(TakeAuditRangeRequest request) {
        TakeAuditRangeResponse.Builder response = TakeAuditRangeResponse.newBuilder();
        counter.takeAuditRange(Duration.ofSeconds(Integer.toUnsignedLong(request.getIntervalSeconds())))
                .ifPresent(range -> response.setAfter(IdBytesConverter.of(range.after()))
                        .setLast(IdBytesConverter.of(range.last())));
        return response.build();
    }
}
