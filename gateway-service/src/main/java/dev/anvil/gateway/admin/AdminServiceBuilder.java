package dev.anvil.gateway.admin;

import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.GrpcResponses;
import dev.anvil.model.AdminRole;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Binds the methods of an administration service, and authorizes their calls. A method cannot be bound without a rule
 * for its callers, and the gateway does not start unless every method of the service is bound.
 */
final class AdminServiceBuilder {
    private final ServerServiceDefinition.Builder service;

    AdminServiceBuilder(ServiceDescriptor contract) {
        this.service = ServerServiceDefinition.builder(contract);
    }

    /** Binds a method that every administrator may call. */
    <Q, A> AdminServiceBuilder view(MethodDescriptor<Q, A> method, Function<Q, A> operation) {
        return guarded(method, (caller, _) -> caller.requireRole(AdminRole.READ_ONLY_VIEWER), operation);
    }

    /** Binds a method that only super-admins may call. */
    <Q, A> AdminServiceBuilder change(MethodDescriptor<Q, A> method, Function<Q, A> operation) {
        return guarded(method, (caller, _) -> caller.requireRole(AdminRole.SUPER_ADMIN), operation);
    }

    /**
     * Binds a method whose permitted callers depend on the request.
     *
     * @param authorization throws an exception to refuse the call
     */
    <Q, A> AdminServiceBuilder guarded(
            MethodDescriptor<Q, A> method, BiConsumer<ApiCaller, Q> authorization, Function<Q, A> operation) {
        ServerCalls.UnaryMethod<Q, A> authorized = (request, observer) -> GrpcResponses.respond(observer, () -> {
            authorization.accept(ApiCaller.current(), request);
            return operation.apply(request);
        });
        service.addMethod(method, ServerCalls.asyncUnaryCall(authorized));
        return this;
    }

    /** @throws IllegalStateException if a method of the service is not bound */
    BindableService build() {
        ServerServiceDefinition definition = service.build();
        return () -> definition;
    }
}
