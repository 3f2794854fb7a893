package dev.anvil.cli.training;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import dev.anvil.api.v1.Bucket;
import dev.anvil.api.v1.DeleteObjectResponse;
import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.api.v1.GetAccessTokenResponse;
import dev.anvil.api.v1.GetObjectResponse;
import dev.anvil.api.v1.ListBucketsResponse;
import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.api.v1.ObjectSummary;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers every call with constant messages, so that commands load their classes without an instance of Anvil. */
final class AotTrainingStubServer implements AutoCloseable {
    private final Server server;

    AotTrainingStubServer() throws IOException {
        this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
                        return method(name);
                    }
                })
                .build()
                .start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getPort();
    }

    private static ServerMethodDefinition<?, ?> method(String name) {
        MethodDescriptor.Marshaller<Message> messages = ProtoUtils.<Message>marshaller(Empty.getDefaultInstance());
        return ServerMethodDefinition.create(
                MethodDescriptor.newBuilder(messages, messages)
                        .setFullMethodName(name)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build(),
                (call, _) -> {
                    call.request(Integer.MAX_VALUE);
                    return new ServerCall.Listener<>() {
                        @Override
                        public void onHalfClose() {
                            call.sendHeaders(new Metadata());
                            responses(name.substring(name.indexOf('/') + 1)).forEach(call::sendMessage);
                            call.close(Status.OK, new Metadata());
                        }
                    };
                });
    }

    private static List<Message> responses(String method) {
        ObjectInfo info = ObjectInfo.newBuilder()
                .setKey("a")
                .setRegion("training")
                .setContentLength(1)
                .setLastModified(Timestamp.getDefaultInstance())
                .build();
        return switch (method) {
            case "GetAccessToken" ->
                List.of(GetAccessTokenResponse.newBuilder()
                        .setAccessToken("a")
                        .setExpiresIn(60)
                        .build());
            case "ListBuckets" ->
                List.of(ListBucketsResponse.newBuilder()
                        .addBuckets(Bucket.newBuilder().setCreated(Timestamp.getDefaultInstance()))
                        .build());
            case "ListObjects" ->
                List.of(ListObjectsResponse.newBuilder()
                        .addObjects(ObjectSummary.newBuilder()
                                .setKey("a")
                                .setSize(1)
                                .setLastModified(Timestamp.getDefaultInstance()))
                        .addCommonPrefixes("b/")
                        .build());
            case "Find" ->
                List.of(FindResponse.newBuilder()
                        .addObjects(FoundObject.newBuilder().setKey("a"))
                        .build());
            case "HeadObject" -> List.of(info);
            case "GetObject" ->
                List.of(
                        GetObjectResponse.newBuilder().setMetadata(info).build(),
                        GetObjectResponse.newBuilder()
                                .setChunk(ByteString.copyFromUtf8("a"))
                                .build());
            case "DeleteObject" ->
                List.of(DeleteObjectResponse.newBuilder().setExisted(true).build());
            default -> List.of(Empty.getDefaultInstance());
        };
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
