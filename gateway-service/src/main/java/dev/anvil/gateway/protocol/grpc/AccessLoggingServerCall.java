package dev.anvil.gateway.protocol.grpc;

import com.google.protobuf.Message;
import dev.anvil.gateway.security.accesslog.ConsoleRequestFilter;
import dev.anvil.gateway.security.accesslog.GatewayAccessLogEntry;
import dev.anvil.gateway.security.accesslog.RecentRequest;
import dev.anvil.gateway.security.accesslog.RecentRequestRecorder;
import dev.anvil.gateway.security.accesslog.TrafficMeters;
import dev.anvil.gateway.security.auth.Denial;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.request.RequestIdContext;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Collects the data of a call and writes its entry in the access log. */
final class AccessLoggingServerCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
    private static final Attributes.Key<AccessLoggingServerCall<?, ?>> KEY = Attributes.Key.create("anvil-logged-call");

    private final TrafficMeters traffic;
    private final RecentRequestRecorder recent;
    private final @Nullable String userAgent;
    private final Attributes attributes;
    private final String id = Objects.requireNonNullElse(RequestIdContext.current(), GatewayAccessLogEntry.UNKNOWN);
    private final long startNanos = System.nanoTime();
    private final AtomicBoolean written = new AtomicBoolean();
    private final AtomicLong receivedBytes = new AtomicLong();
    private final AtomicLong sentBytes = new AtomicLong();
    private volatile @Nullable ApiCaller caller;
    private volatile @Nullable Message firstRequest;

    AccessLoggingServerCall(
            ServerCall<ReqT, RespT> call,
            @Nullable String userAgent,
            TrafficMeters traffic,
            RecentRequestRecorder recent) {
        super(call);
        this.userAgent = userAgent;
        this.recent = recent;
        this.traffic = traffic;
        this.attributes = call.getAttributes().toBuilder().set(KEY, this).build();
    }

    /** Records the caller, which an inner interceptor determines. */
    static void setCaller(ServerCall<?, ?> call, ApiCaller caller) {
        AccessLoggingServerCall<?, ?> loggingCall = call.getAttributes().get(KEY);
        if (loggingCall != null) {
            loggingCall.caller = caller;
        }
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }

    void received(ReqT request) {
        if (request instanceof Message message) {
            receivedBytes.addAndGet(message.getSerializedSize());
            if (firstRequest == null) {
                firstRequest = message;
            }
        }
    }

    @Override
    public void sendMessage(RespT response) {
        if (response instanceof Message message) {
            sentBytes.addAndGet(message.getSerializedSize());
        }
        super.sendMessage(response);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        writeEntry(status, trailers);
        super.close(status, trailers);
    }

    /** Has no effect if called again, because a client that disconnects during the response causes two events. */
    void writeEntry(Status status, Metadata trailers) {
        if (!written.compareAndSet(false, true)) {
            return;
        }
        String operation = String.valueOf(getMethodDescriptor().getBareMethodName());
        traffic.count(operation, receivedBytes.get(), sentBytes.get());
        ApiCaller authenticated = caller;
        Message request = firstRequest;
        GatewayAccessLogEntry entry = new GatewayAccessLogEntry(
                id,
                peerAddress(attributes),
                authenticated == null
                        ? GatewayAccessLogEntry.UNKNOWN
                        : GatewayAccessLogEntry.callerName(authenticated.user()),
                "gRPC",
                GrpcAccessLogFields.path(request),
                operation,
                GrpcAccessLogFields.httpStatus(status.getCode()),
                status.isOk() ? GatewayAccessLogEntry.UNKNOWN : errorCode(status, trailers),
                receivedBytes.get(),
                sentBytes.get(),
                System.nanoTime() - startNanos,
                Denial.of(status.getCause()));
        entry.write();
        // Only calls on buckets are kept. Most others come from the console itself.
        if (request != null
                && authenticated != null
                && !entry.path().equals(GatewayAccessLogEntry.UNKNOWN)
                && recent.accepts(entry.status(), authenticated.user(), entry.client())
                && !ConsoleRequestFilter.omits(userAgent, operation, entry.status())) {
            recent.add(new RecentRequest(
                    entry,
                    authenticated.user(),
                    "",
                    null,
                    GrpcAccessLogFields.field(request, "bucket_name"),
                    GrpcAccessLogFields.field(request, "object_key") + GrpcAccessLogFields.field(request, "prefix"),
                    Objects.requireNonNullElse(status.getDescription(), ""),
                    List.of()));
        }
    }

    /** Spells the code as S3 does, so that one search finds the errors of both protocols. */
    private static String errorCode(Status status, Metadata trailers) {
        String code =
                GrpcStatusConverter.reason(trailers).orElse(status.getCode().name());
        StringBuilder spelled = new StringBuilder(code.length());
        boolean startsWord = true;
        for (char letter : code.toCharArray()) {
            if (letter != '_') {
                spelled.append(startsWord ? letter : Character.toLowerCase(letter));
            }
            startsWord = letter == '_';
        }
        return spelled.toString();
    }

    /** Returns the address at the other end of the connection, which may be that of a proxy. */
    static String peerAddress(Attributes attributes) {
        return attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress address
                        && address.getAddress() != null
                ? address.getAddress().getHostAddress()
                : GatewayAccessLogEntry.UNKNOWN;
    }
}
