package dev.anvil.runtime.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A channel to a server in this process. A unary call of a method that permits it needs no transport, and is executed
 * on the calling thread ({@link InProcessCall}). All others use gRPC's in-process transport. A shutdown refuses new
 * calls, but only ends those that use the transport.
 */
final class InProcessChannel extends ManagedChannel {
    private final ManagedChannel transport;
    private final Map<String, ServerMethodDefinition<?, ?>> methods;
    private final Channel directChannel;

    /** @param methods the methods that are called without the transport, by their full names */
    InProcessChannel(
            ManagedChannel transport,
            Map<String, ServerMethodDefinition<?, ?>> methods,
            ClientInterceptor... interceptors) {
        this.transport = transport;
        this.methods = methods;
        this.directChannel = ClientInterceptors.intercept(new DirectChannel(), interceptors);
    }

    private final class DirectChannel extends Channel {
        @Override
        @SuppressWarnings("unchecked") // Both sides use the classes that were generated for the method.
        public <ReqT, RespT> ClientCall<ReqT, RespT> newCall(
                MethodDescriptor<ReqT, RespT> method, CallOptions options) {
            ServerMethodDefinition<?, ?> definition = Objects.requireNonNull(methods.get(method.getFullMethodName()));
            return new InProcessCall<>((ServerMethodDefinition<ReqT, RespT>) definition, options);
        }

        @Override
        public String authority() {
            return transport.authority();
        }
    }

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> newCall(MethodDescriptor<ReqT, RespT> method, CallOptions options) {
        boolean direct = methods.containsKey(method.getFullMethodName()) && !transport.isShutdown();
        return (direct ? directChannel : transport).newCall(method, options);
    }

    @Override
    public String authority() {
        return transport.authority();
    }

    @Override
    public ConnectivityState getState(boolean connect) {
        return transport.getState(connect);
    }

    @Override
    public void notifyWhenStateChanged(ConnectivityState source, Runnable callback) {
        transport.notifyWhenStateChanged(source, callback);
    }

    @Override
    public ManagedChannel shutdown() {
        transport.shutdown();
        return this;
    }

    @Override
    public ManagedChannel shutdownNow() {
        transport.shutdownNow();
        return this;
    }

    @Override
    public boolean isShutdown() {
        return transport.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return transport.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return transport.awaitTermination(timeout, unit);
    }
}
