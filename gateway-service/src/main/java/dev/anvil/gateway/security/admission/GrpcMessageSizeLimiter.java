package dev.anvil.gateway.security.admission;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.anvil.model.io.LimitedInputStream;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Parses gRPC requests within the limits of {@link GrpcCallSizeLimits}. Unknown fields are dropped, because protobuf
 * needs many times their size to store them. The transport limits the received bytes; this class limits the size of
 * decompressed messages.
 */
public final class GrpcMessageSizeLimiter {
    private GrpcMessageSizeLimiter() {}

    public static ServerServiceDefinition wrap(ServerServiceDefinition service, GrpcCallSizeLimits sizes) {
        return replaceRequests(service, method -> {
            long maxBytes = sizes.maxBytes("/" + method.getFullMethodName());
            return maxBytes == GrpcCallSizeLimits.UNLIMITED ? method : bounded(method, maxBytes);
        });
    }

    private static <ReqT, RespT> MethodDescriptor<ReqT, RespT> bounded(
            MethodDescriptor<ReqT, RespT> method, long maxBytes) {
        return method.getRequestMarshaller() instanceof PrototypeMarshaller<ReqT> marshaller
                        && marshaller.getMessagePrototype() instanceof Message prototype
                ? withRequestMarshaller(method, new BoundedMarshaller<>(marshaller, knownFields(prototype), maxBytes))
                : method;
    }

    @SuppressWarnings("unchecked") // The parser of a message returns messages of the same type.
    private static <ReqT> Parser<ReqT> knownFields(Message prototype) {
        return (Parser<ReqT>) DiscardUnknownFieldsParser.wrap(prototype.getParserForType());
    }

    /** Returns the service with replaced method descriptors. */
    public static ServerServiceDefinition replaceRequests(
            ServerServiceDefinition service, UnaryOperator<MethodDescriptor<?, ?>> change) {
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        ServiceDescriptor.Builder descriptor = ServiceDescriptor.newBuilder(
                        service.getServiceDescriptor().getName())
                .setSchemaDescriptor(service.getServiceDescriptor().getSchemaDescriptor());
        for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
            ServerMethodDefinition<?, ?> changed = withDescriptor(method, change.apply(method.getMethodDescriptor()));
            descriptor.addMethod(changed.getMethodDescriptor());
            methods.add(changed);
        }
        ServerServiceDefinition.Builder result = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(result::addMethod);
        return result.build();
    }

    @SuppressWarnings("unchecked") // The types of the messages do not change.
    private static <ReqT, RespT> ServerMethodDefinition<ReqT, RespT> withDescriptor(
            ServerMethodDefinition<ReqT, RespT> method, MethodDescriptor<?, ?> changed) {
        return ServerMethodDefinition.create((MethodDescriptor<ReqT, RespT>) changed, method.getServerCallHandler());
    }

    public static <ReqT, RespT> MethodDescriptor<ReqT, RespT> withRequestMarshaller(
            MethodDescriptor<ReqT, RespT> method, Marshaller<ReqT> requests) {
        return method.toBuilder(requests, method.getResponseMarshaller()).build();
    }

    private record BoundedMarshaller<ReqT>(PrototypeMarshaller<ReqT> marshaller, Parser<ReqT> parser, long maxBytes)
            implements Marshaller<ReqT> {
        @Override
        public InputStream stream(ReqT message) {
            return marshaller.stream(message);
        }

        @Override
        public ReqT parse(InputStream message) {
            try {
                return parser.parseFrom(new LimitedInputStream(
                        message,
                        maxBytes,
                        () -> Status.RESOURCE_EXHAUSTED
                                .withDescription("the message has more than " + maxBytes + " bytes")
                                .asRuntimeException()));
            } catch (InvalidProtocolBufferException e) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("invalid message: " + e.getMessage())
                        .withCause(e)
                        .asRuntimeException();
            }
        }
    }
}
