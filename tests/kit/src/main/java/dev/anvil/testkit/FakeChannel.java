package dev.anvil.testkit;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stands in for another service: functions answer the unary calls of a generated stub, on the calling thread. */
public final class FakeChannel extends Channel {
    private final Map<MethodDescriptor<?, ?>, Function<?, ?>> answers = new ConcurrentHashMap<>();

    /** An exception of the function reaches the caller of the stub unchanged. */
    public <Q, R> FakeChannel on(MethodDescriptor<Q, R> method, Function<Q, R> answer) {
        answers.put(method, answer);
        return this;
    }

    @Override
    @SuppressWarnings("unchecked") // The signature of on() ties each function to the types of its method.
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        Function<?, ?> answer = answers.get(method);
        if (answer == null) {
            throw new AssertionError("the test has no answer for " + method.getFullMethodName());
        }
        return new Call<>((Function<Q, R>) answer);
    }

    @Override
    public String authority() {
        return "fake";
    }

    private static final class Call<Q, R> extends ClientCall<Q, R> {
        private final Function<Q, R> answer;
        private ClientCall.Listener<R> listener = new ClientCall.Listener<>() {};

        Call(Function<Q, R> answer) {
            this.answer = answer;
        }

        @Override
        public void start(ClientCall.Listener<R> responses, Metadata headers) {
            listener = responses;
        }

        @Override
        public void sendMessage(Q request) {
            listener.onMessage(answer.apply(request));
        }

        @Override
        public void halfClose() {
            listener.onClose(Status.OK, new Metadata());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}
    }
}
