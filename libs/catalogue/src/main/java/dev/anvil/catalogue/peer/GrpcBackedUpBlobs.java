package dev.anvil.catalogue.peer;

import com.google.protobuf.ByteString;
import dev.anvil.catalogue.blob.BackedUpBlobs;
import dev.anvil.catalogue.blob.BackedUpBlobs.BlobRange;
import dev.anvil.metadata.v1.BackupContentsGrpc;
import dev.anvil.metadata.v1.BackupContentsGrpc.BackupContentsBlockingStub;
import dev.anvil.metadata.v1.ReadBackedUpRangesRequest;
import io.grpc.Channel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads from backups through the metadata service. */
public final class GrpcBackedUpBlobs implements BackedUpBlobs {
    /** The service waits for memory, and then for the place. */
    private static final Duration WAIT = Duration.ofSeconds(50);

    private final BackupContentsBlockingStub stub;

    public GrpcBackedUpBlobs(Channel channel) {
        this.stub = BackupContentsGrpc.newBlockingStub(channel);
    }

    @Override
    public Map<BlobRange, ByteBuffer> read(List<BlobRange> ranges) {
        ReadBackedUpRangesRequest.Builder request = ReadBackedUpRangesRequest.newBuilder();
        for (BlobRange one : ranges) {
            request.addRangesBuilder()
                    .setBlobId(IdBytesConverter.of(one.blob()))
                    .setOffset(one.range().offset())
                    .setLength((int) one.range().length());
        }
        List<ByteString> contents = CatalogueCallExecutor.callOnce(
                        stub, WAIT, call -> call.readBackedUpRanges(request.build()))
                .getContentsList();
        Map<BlobRange, ByteBuffer> found = new HashMap<>();
        for (int i = 0; i < ranges.size(); i++) {
            if (contents.get(i).size() == ranges.get(i).range().length()) {
                found.put(ranges.get(i), contents.get(i).asReadOnlyByteBuffer());
            }
        }
        return found;
    }
}
