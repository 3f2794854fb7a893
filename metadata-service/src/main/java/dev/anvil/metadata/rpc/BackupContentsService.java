package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.UnsafeByteOperations;
import dev.anvil.catalogue.blob.BackedUpBlobs.BlobRange;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.backup.BackupContentReader;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.BackupContentsGrpc.BackupContentsImplBase;
import dev.anvil.metadata.v1.ReadBackedUpRangesRequest;
import dev.anvil.metadata.v1.ReadBackedUpRangesResponse;
import dev.anvil.model.ByteRange;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service for the content of blobs in backups. */
@GrpcService
@ConditionalOnRegionalDatabase
final class BackupContentsService extends BackupContentsImplBase {
    private final BackupContentReader reader;

    BackupContentsService(BackupContentReader reader) {
        this.reader = reader;
    }

    @Override
    public void readBackedUpRanges(
            ReadBackedUpRangesRequest request, StreamObserver<ReadBackedUpRangesResponse> observer) {
        respond(observer, () -> {
            List<BlobRange> ranges = request.getRangesList().stream()
                    .map(message -> read(
                            message,
                            range -> new BlobRange(
                                    IdBytesConverter.blob(range.getBlobId()),
                                    new ByteRange(range.getOffset(), range.getLength()))))
                    .toList();
            Map<BlobRange, byte[]> found = reader.read(ranges);
            ReadBackedUpRangesResponse.Builder response = ReadBackedUpRangesResponse.newBuilder();
            ranges.forEach(range ->
                    response.addContents(UnsafeByteOperations.unsafeWrap(found.getOrDefault(range, new byte[0]))));
            return response.build();
        });
    }
}
