package dev.anvil.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class InProcessChannelTest {
    private static final HealthCheckResponse SERVING =
            HealthCheckResponse.newBuilder().setStatus(ServingStatus.SERVING).build();

    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void serve() throws Exception {
        server = InProcessServerBuilder.forName("direct")
                .addService(new Health())
                .build()
                .start();
        channel = new InProcessChannel(
                InProcessChannelBuilder.forName("direct").build(),
                Map.copyOf(server.getImmutableServices().getFirst().getMethods().stream()
                        .collect(Collectors.toMap(
                                method -> method.getMethodDescriptor().getFullMethodName(), method -> method))),
                new DeadlineClientInterceptor(Duration.ofMinutes(1)));
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private HealthCheckResponse check(String service) {
        return HealthGrpc.newBlockingStub(channel)
                .check(HealthCheckRequest.newBuilder().setService(service).build());
    }

    @Test
    void executesTheMethodOnTheCallingThread() {
        assertThat(check(Thread.currentThread().getName())).isSameAs(SERVING);
    }

    @Test
    void waitsForAResponseFromAnotherThread() {
        assertThat(check("later")).isSameAs(SERVING);
    }

    @Test
    void failuresKeepTheirStatusAndTrailers() {
        assertThatThrownBy(() -> check("unknown")).isInstanceOfSatisfying(StatusRuntimeException.class, failure -> {
            assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.NOT_FOUND);
            assertThat(failure.getTrailers().get(Health.REASON)).isEqualTo("why");
        });
        assertThatThrownBy(() -> check("broken")).hasMessageStartingWith("UNKNOWN");
    }

    /** The method "broken" would fail with another status if it were executed. */
    @ParameterizedTest
    @CsvSource({"silent, 200", "broken, -1"})
    void callEndsAtItsDeadlineAndDoesNotBeginAfterIt(String service, long millis) {
        assertThatThrownBy(() -> HealthGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(millis, TimeUnit.MILLISECONDS)
                        .check(HealthCheckRequest.newBuilder()
                                .setService(service)
                                .build()))
                .hasMessageStartingWith("DEADLINE_EXCEEDED");
    }

    @Test
    void streamsAreTransported() {
        assertThat(HealthGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(20, TimeUnit.SECONDS)
                        .watch(HealthCheckRequest.getDefaultInstance())
                        .next())
                .isEqualTo(SERVING);
    }

    private static final class Health extends HealthGrpc.HealthImplBase {
        private static final Metadata.Key<String> REASON = Metadata.Key.of("reason", Metadata.ASCII_STRING_MARSHALLER);

        @Override
        public void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
            switch (request.getService()) {
                case "silent" -> {}
                case "broken" -> throw new IllegalStateException("broken");
                case "unknown" -> {
                    Metadata trailers = new Metadata();
                    trailers.put(REASON, "why");
                    observer.onError(Status.NOT_FOUND.asRuntimeException(trailers));
                }
                case "later" -> Thread.startVirtualThread(() -> respond(observer));
                default -> {
                    assertThat(Thread.currentThread().getName()).isEqualTo(request.getService());
                    respond(observer);
                }
            }
        }

        private static void respond(StreamObserver<HealthCheckResponse> observer) {
            observer.onNext(SERVING);
            observer.onCompleted();
        }

        @Override
        public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> observer) {
            respond(observer);
        }
    }
}
