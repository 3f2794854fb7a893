package dev.anvil.gateway.protocol.history;

import com.google.protobuf.Message;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.GrpcResponses;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import org.springframework.grpc.server.service.GrpcService;

/** Serves the {@link HistoryApi} by gRPC. */
@GrpcService
final class HistoryGrpcService implements BindableService, HistoryServiceGrpc.AsyncService {
    private final HistoryApi history;

    HistoryGrpcService(HistoryApi history) {
        this.history = history;
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(HistoryServiceGrpc.getServiceDescriptor());
        history.all().forEach(method -> add(service, method));
        return service.build();
    }

    private static <Q extends Message, A extends Message> void add(
            ServerServiceDefinition.Builder service, HistoryApi.HistoryMethod<Q, A> method) {
        service.addMethod(
                method.descriptor(),
                ServerCalls.asyncUnaryCall((request, observer) ->
                        GrpcResponses.respond(observer, () -> method.call(ApiCaller.current(), request))));
    }
}
