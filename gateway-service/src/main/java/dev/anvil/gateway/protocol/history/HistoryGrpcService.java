package dev.anvil.gateway.protocol.history;

import com.google.protobuf.Message;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.GrpcResponses;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import org.springframework.grpc.server.service.GrpcService;

/** Serves the {@link AuthorizingHistoryApi} by gRPC. */
@GrpcService
final class HistoryGrpcService implements BindableService, HistoryServiceGrpc.AsyncService {
    private final AuthorizingHistoryApi methods;

    HistoryGrpcService(AuthorizingHistoryApi methods) {
        this.methods = methods;
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(HistoryServiceGrpc.getServiceDescriptor());
        methods.all().forEach(method -> add(service, method));
        return service.build();
    }

    private static <Q extends Message, A extends Message> void add(
            ServerServiceDefinition.Builder service, AuthorizingHistoryApi.HistoryMethod<Q, A> method) {
        service.addMethod(
                method.descriptor(),
                ServerCalls.asyncUnaryCall((request, observer) ->
                        GrpcResponses.respond(observer, () -> method.call(ApiCaller.current(), request))));
    }
}
