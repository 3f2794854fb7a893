package dev.anvil.gateway.protocol.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.gateway.security.admission.GrpcMessageSizeLimiter;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;

/**
 * Parses upload messages. Only the data of a chunk may be large, because it takes no more memory than its length. Large
 * metadata and unknown fields would take several times their size.
 */
final class PutObjectRequestMarshaller implements Marshaller<PutObjectRequest> {
    private static final int MAX_METADATA_BYTES = 64 << 10;

    private final Marshaller<PutObjectRequest> generated;

    private PutObjectRequestMarshaller(Marshaller<PutObjectRequest> generated) {
        this.generated = generated;
    }

    /** Returns the service with this parser instead of the generated one. */
    static ServerServiceDefinition in(ServerServiceDefinition service) {
        String upload = ObjectServiceGrpc.getPutObjectMethod().getFullMethodName();
        return GrpcMessageSizeLimiter.replaceRequests(
                service, method -> method.getFullMethodName().equals(upload) ? withBoundedParser(method) : method);
    }

    @SuppressWarnings("unchecked") // PutObject receives messages of the type PutObjectRequest.
    private static MethodDescriptor<?, ?> withBoundedParser(MethodDescriptor<?, ?> method) {
        MethodDescriptor<PutObjectRequest, ?> upload = (MethodDescriptor<PutObjectRequest, ?>) method;
        return GrpcMessageSizeLimiter.withRequestMarshaller(
                upload, new PutObjectRequestMarshaller(upload.getRequestMarshaller()));
    }

    @Override
    public InputStream stream(PutObjectRequest message) {
        return generated.stream(message);
    }

    @Override
    public PutObjectRequest parse(InputStream message) {
        try {
            return parse(CodedInputStream.newInstance(message));
        } catch (IOException e) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("invalid message: " + e.getMessage())
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    private static PutObjectRequest parse(CodedInputStream message) throws IOException {
        PutObjectRequest.Builder request = PutObjectRequest.newBuilder();
        for (int tag = message.readTag(); tag != 0; tag = message.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case PutObjectRequest.METADATA_FIELD_NUMBER -> request.setMetadata(metadata(message.readBytes()));
                case PutObjectRequest.CHUNK_FIELD_NUMBER -> request.setChunk(message.readBytes());
                default -> message.skipField(tag);
            }
        }
        return request.build();
    }

    private static ObjectMetadata metadata(ByteString bytes) throws IOException {
        if (bytes.size() > MAX_METADATA_BYTES) {
            throw new IOException("metadata has at most " + MAX_METADATA_BYTES + " bytes, not " + bytes.size());
        }
        return ObjectMetadata.parseFrom(bytes);
    }
}
