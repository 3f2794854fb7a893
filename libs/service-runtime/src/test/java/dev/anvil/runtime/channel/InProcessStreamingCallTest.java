package dev.anvil.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InProcessStreamingCallTest {
    private static final Metadata.Key<String> REASON = Metadata.Key.of("reason", Metadata.ASCII_STRING_MARSHALLER);

    private final AtomicInteger openMessages = new AtomicInteger();
    private final BlockingQueue<Integer> received = new LinkedBlockingQueue<>();
    private final CompletableFuture<Status> status = new CompletableFuture<>();
    private final CompletableFuture<Metadata> trailers = new CompletableFuture<>();
    private final CompletableFuture<String> endOnServer = new CompletableFuture<>();
    private final MethodDescriptor<Integer, Integer> method = MethodDescriptor.newBuilder(
                    new ByteMarshaller(), new ByteMarshaller())
            .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
            .setFullMethodName("test/Count")
            .build();
    private volatile @Nullable RuntimeException failure;

    @Test
    void sendsEachResponseWhenItIsRequested() throws InterruptedException {
        ClientCall<Integer, Integer> call = call(countTo(10_000));
        for (int i = 0; i < 10_000; i++) {
            assertThat(received).isEmpty();
            call.request(1);
            assertThat(received.take()).isEqualTo(i % 256);
        }

        assertThat(status.join().isOk()).isTrue();
        assertThat(endOnServer.join()).isEqualTo("closed");
        assertThat(openMessages).hasValue(0);
    }

    @Test
    void aCancellationEndsAMethodThatWaitsForDemand() throws InterruptedException {
        ClientCall<Integer, Integer> call = call(countTo(3));
        call.request(1);
        assertThat(received.take()).isZero();

        call.cancel("not needed", null);

        assertThat(status.join().getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(endOnServer.join()).isEqualTo("cancelled");
    }

    @Test
    void aMethodThatBlocksDoesNotBlockTheClientAndItsLateResponseIsReleased() {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> drive = new CompletableFuture<>();
        ClientCall<Integer, Integer> call = call(out -> {
            entered.complete(null);
            drive.join();
            out.onNext(1);
            out.onCompleted();
        });
        call.request(1);
        entered.join();

        call.cancel("too slow", null);
        drive.complete(null);

        assertThat(status.join().getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(received).isEmpty();
        assertThat(openMessages).hasValue(0);
    }

    @Test
    void failuresKeepTheirStatusAndTrailers() {
        Metadata sent = new Metadata();
        sent.put(REASON, "why");
        call(out -> out.onError(Status.NOT_FOUND.asRuntimeException(sent))).request(1);

        assertThat(status.join().getCode()).isEqualTo(Status.Code.NOT_FOUND);
        assertThat(trailers.join().get(REASON)).isEqualTo("why");
    }

    @Test
    void aMethodThatIgnoresTheDemandFails() {
        call(out -> {
                    out.onNext(1);
                    out.onNext(2);
                })
                .request(1);

        assertThat(status.join().getCode()).isEqualTo(Status.Code.UNKNOWN);
        assertThat(endOnServer.join()).isEqualTo("cancelled");
        assertThat(received).containsExactly(1);
        assertThat(openMessages).hasValue(0);
    }

    @Test
    void aFailureOfTheClientCancelsTheCall() {
        failure = new IllegalStateException("broken");
        call(countTo(3)).request(3);

        assertThat(status.join().getCode()).isEqualTo(Status.Code.CANCELLED);
        assertThat(status.join().getCause()).isSameAs(failure);
        assertThat(endOnServer.join()).isEqualTo("cancelled");
    }

    @Test
    void aCallCanBeCancelledBeforeItsRequestIsComplete() {
        ClientCall<Integer, Integer> call = start(countTo(3));
        call.cancel("not needed", null);
        call.halfClose();

        assertThat(status.join().getCode()).isEqualTo(Status.Code.CANCELLED);
    }

    private static Consumer<ServerCallStreamObserver<Integer>> countTo(int end) {
        AtomicInteger next = new AtomicInteger();
        return out -> {
            while (next.get() < end && out.isReady()) {
                out.onNext(next.getAndIncrement());
            }
            if (next.get() == end) {
                out.onCompleted();
            }
        };
    }

    private ClientCall<Integer, Integer> call(Consumer<ServerCallStreamObserver<Integer>> onReady) {
        ClientCall<Integer, Integer> call = start(onReady);
        call.sendMessage(0);
        call.halfClose();
        return call;
    }

    private ClientCall<Integer, Integer> start(Consumer<ServerCallStreamObserver<Integer>> onReady) {
        ServerCalls.ServerStreamingMethod<Integer, Integer> server = (_, observer) -> {
            ServerCallStreamObserver<Integer> out = (ServerCallStreamObserver<Integer>) observer;
            out.setOnCancelHandler(() -> endOnServer.complete("cancelled"));
            out.setOnCloseHandler(() -> endOnServer.complete("closed"));
            out.setOnReadyHandler(() -> {
                if (out.isReady() && !status.isDone()) {
                    onReady.accept(out);
                }
            });
        };
        ClientCall<Integer, Integer> call = new InProcessStreamingCall<>(
                method, ServerMethodDefinition.create(method, ServerCalls.asyncServerStreamingCall(server)));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Integer message) {
                        RuntimeException thrown = failure;
                        if (thrown != null) {
                            throw thrown;
                        }
                        received.add(message);
                    }

                    @Override
                    public void onClose(Status end, Metadata endTrailers) {
                        trailers.complete(endTrailers);
                        status.complete(end);
                    }
                },
                new Metadata());
        return call;
    }

    private final class ByteMarshaller implements MethodDescriptor.Marshaller<Integer> {
        @Override
        public InputStream stream(Integer value) {
            openMessages.incrementAndGet();
            return new ByteArrayInputStream(new byte[] {value.byteValue()}) {
                @Override
                public void close() {
                    openMessages.decrementAndGet();
                }
            };
        }

        @Override
        public Integer parse(InputStream stream) {
            try {
                return stream.read();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
