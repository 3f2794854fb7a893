package dev.anvil.runtime.request;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ServerCall;
import java.util.function.Supplier;

/** Runs each callback of a call in a scope, because each may run on another thread. */
class ThreadContextCallListener<ReqT> extends SimpleForwardingServerCallListener<ReqT> {
    private final Supplier<RequestIdContext.Scope> scope;

    ThreadContextCallListener(ServerCall.Listener<ReqT> listener, Supplier<RequestIdContext.Scope> scope) {
        super(listener);
        this.scope = scope;
    }

    @Override
    public void onMessage(ReqT message) {
        try (RequestIdContext.Scope _ = scope.get()) {
            super.onMessage(message);
        }
    }

    @Override
    public void onHalfClose() {
        try (RequestIdContext.Scope _ = scope.get()) {
            super.onHalfClose();
        }
    }

    @Override
    public void onCancel() {
        try (RequestIdContext.Scope _ = scope.get()) {
            super.onCancel();
        }
    }

    @Override
    public void onReady() {
        try (RequestIdContext.Scope _ = scope.get()) {
            super.onReady();
        }
    }
}
