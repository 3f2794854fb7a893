package dev.anvil.gateway.protocol.grpc;

import com.google.protobuf.MessageLite;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.Demand;
import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.gateway.security.admission.Suspension;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.model.AdminRole;
import dev.anvil.model.UserId;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.stereotype.Component;

/**
 * Gives every unary call with a token a permit while its method runs, and further permits for a large response. The
 * response then counts for the unread responses of the port. Uploads and downloads take their permits themselves.
 */
@Component
@GlobalServerInterceptor
@Order(11)
public final class GrpcAdmissionInterceptor implements ServerInterceptor {
    /** Larger requests need more memory than the account of open calls has for them. */
    private static final int SMALL_REQUEST_BYTES = 2 << 10;

    private static final ScopedValue<Suspension> RUNNING = ScopedValue.newInstance();

    /** Counts as a user of its own, so that operators do not wait behind the transfers of their access key. */
    private final UserId administration = UserId.create();

    private final Admission admission;

    GrpcAdmissionInterceptor(Admission admission) {
        this.admission = admission;
    }

    /** Returns the suspension of the unary call whose method runs on this thread. */
    public static Suspension suspension() {
        return RUNNING.get();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ApiCaller caller = ApiCaller.KEY.get();
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (caller == null || method.getType() != MethodDescriptor.MethodType.UNARY) {
            return next.startCall(call, headers);
        }
        boolean administers = PublicGrpcServices.isAdminCall(method) && caller.adminRole() != AdminRole.NONE;
        AdmittedCall<Q, A> admitted = new AdmittedCall<>(
                call, administers ? administration : caller.user().id());
        return new SimpleForwardingServerCallListener<>(next.startCall(admitted, headers)) {
            private int requestBytes;

            @Override
            public void onMessage(Q request) {
                requestBytes += ((MessageLite) request).getSerializedSize();
                super.onMessage(request);
            }

            @Override
            public void onHalfClose() {
                admitted.run(requestBytes, super::onHalfClose);
            }
        };
    }

    private final class AdmittedCall<Q, A> extends SimpleForwardingServerCall<Q, A> implements Suspension {
        private final UserId user;
        private Admission.@Nullable Permit permit;
        private WatcherLimits.@Nullable Reservation watcher;
        private int requestBytes;

        AdmittedCall(ServerCall<Q, A> call, UserId user) {
            super(call);
            this.user = user;
        }

        void run(int requestBytes, Runnable method) {
            this.requestBytes = requestBytes;
            SlowTransferDetector transfer = admission.transfer(SlowTransferDetector.Connection.NONE);
            try {
                Demand demand = requestBytes > SMALL_REQUEST_BYTES ? Demand.REQUEST_WITH_DATA : Demand.REQUEST;
                permit = admission.enter(ClientIdentity.of(user), demand, transfer);
                if (!Context.current().isCancelled()) {
                    ScopedValue.where(RUNNING, this).run(method);
                }
            } catch (S3ErrorException e) {
                StatusException refusal = GrpcResponses.toStatus(e);
                close(refusal.getStatus(), Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new));
            } finally {
                leave();
            }
        }

        @Override
        public void suspend(WatcherLimits limits) {
            if (watcher == null) {
                String peer = String.valueOf(getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
                watcher = GrpcCallMemoryLimiter.moveTo(
                        bytes -> limits.reserveGrpc(ApiCaller.current().user(), peer, bytes + 2L * requestBytes));
            }
            releasePermit();
        }

        @Override
        public void resume() {
            permit = admission.enter(
                    ClientIdentity.of(user), Demand.WATCHER, admission.transfer(SlowTransferDetector.Connection.NONE));
        }

        @Override
        public void sendMessage(A response) {
            Objects.requireNonNull(permit, "a unary method must respond before it returns")
                    .reserveForResponse(((MessageLite) response).getSerializedSize());
            super.sendMessage(response);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            leave();
            super.close(status, trailers);
        }

        private void leave() {
            releasePermit();
            if (watcher != null) {
                watcher.close();
                watcher = null;
            }
        }

        private void releasePermit() {
            if (permit != null) {
                permit.close();
                permit = null;
            }
        }
    }
}
