package dev.anvil.runtime.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Sets a deadline for every unary call that has none. Streams may last as long as their callers need them. */
public final class DeadlineClientInterceptor implements ClientInterceptor {
    private final Supplier<Duration> deadline;

    public DeadlineClientInterceptor(Supplier<Duration> deadline) {
        this.deadline = deadline;
    }

    public DeadlineClientInterceptor(Duration deadline) {
        this(() -> deadline);
    }

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        boolean needsDeadline = method.getType() == MethodDescriptor.MethodType.UNARY && options.getDeadline() == null;
        return next.newCall(
                method,
                needsDeadline ? options.withDeadlineAfter(deadline.get().toMillis(), TimeUnit.MILLISECONDS) : options);
    }
}
