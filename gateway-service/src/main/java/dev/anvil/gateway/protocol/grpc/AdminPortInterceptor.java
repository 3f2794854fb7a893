package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.protocol.http.server.ListenAddresses;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import org.springframework.core.annotation.Order;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.stereotype.Component;

/** If administration has a port of its own, the others answer like a gateway without that API. */
@Component
@GlobalServerInterceptor
@Order(9)
record AdminPortInterceptor(ListenAddresses addresses) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!PublicGrpcServices.isAdminCall(call.getMethodDescriptor())
                || addresses.offersAdministrationOn(portOf(call))) {
            return next.startCall(call, headers);
        }
        String method = call.getMethodDescriptor().getFullMethodName();
        call.close(Status.UNIMPLEMENTED.withDescription("only ANVIL_ADMIN_BIND_ADDR serves " + method), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private static int portOf(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR) instanceof InetSocketAddress local
                ? local.getPort()
                : 0;
    }
}
