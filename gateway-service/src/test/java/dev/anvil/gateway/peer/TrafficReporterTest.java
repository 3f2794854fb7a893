package dev.anvil.gateway.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficImplBase;
import dev.anvil.metadata.v1.ReportTrafficRequest;
import dev.anvil.metadata.v1.ReportTrafficResponse;
import dev.anvil.runtime.membership.ClusterView;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TrafficReporterTest {
    private final List<TrafficSample> received = new ArrayList<>();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Server server;
    private final ManagedChannel channel;
    private final TrafficReporter reporter;
    private Instant now = Instant.parse("2026-01-01T00:00:00.003Z");
    private boolean available = true;

    TrafficReporterTest() throws IOException {
        server = InProcessServerBuilder.forName("traffic")
                .directExecutor()
                .addService(new RecentTrafficImplBase() {
                    @Override
                    public void reportTraffic(
                            ReportTrafficRequest request, StreamObserver<ReportTrafficResponse> observer) {
                        if (available) {
                            received.addAll(request.getSamplesList());
                            observer.onNext(ReportTrafficResponse.getDefaultInstance());
                            observer.onCompleted();
                        } else {
                            observer.onError(Status.UNAVAILABLE.asException());
                        }
                    }
                })
                .build()
                .start();
        channel = InProcessChannelBuilder.forName("traffic").build();
        request("PutObject", 200, 700);
        reporter = new TrafficReporter(channel, new TrafficReader(meters), () -> ClusterView.EMPTY, () -> now);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void request(String operation, int status, int millis) {
        Timer.builder("anvil.s3.requests")
                .tag("operation", operation)
                .tag("status", Integer.toString(status))
                .serviceLevelObjectives(Duration.ofMillis(10), Duration.ofMillis(1_000))
                .register(meters)
                .record(Duration.ofMillis(millis));
    }

    private void tenSecondsLater() {
        now = now.plus(TrafficReporter.INTERVAL);
        reporter.report();
    }

    @Test
    void furtherSamplesWithoutTrafficWaitForTheNextRequest() {
        for (int i = 0; i < 5; i++) {
            tenSecondsLater();
        }
        assertThat(received).hasSize(1);

        request("GetObject", 200, 3);
        tenSecondsLater();
        assertThat(received).hasSize(6);
    }

    @Test
    void aRefusalForLoadIsNoFailure() {
        meters.timer("anvil.s3.requests", "operation", "GetObject", "status", "503", "code", "SlowDown")
                .record(Duration.ofMillis(3));
        tenSecondsLater();

        assertThat(received.getFirst().getReads()).isOne();
        assertThat(received.getFirst().getServerErrors()).isZero();
    }

    @Test
    void browsingCountsNeitherAsWritesNorAsErrors() {
        request("DescribeBucket", 200, 3);
        request("GetBucketCors", 404, 3);
        request("GetObjectLockConfiguration", 404, 3);
        request("GetBucketPolicy", 403, 3);
        request("AssumeRole", 200, 3);
        tenSecondsLater();

        TrafficSample sample = received.getFirst();
        assertThat(sample.getReads()).isEqualTo(4);
        assertThat(sample.getWrites()).isZero();
        assertThat(sample.getOthers()).isOne();
        assertThat(sample.getClientErrors()).isOne();
    }

    @Test
    void sampleContainsTheRequestsSinceTheLastOne() {
        request("GetObject", 200, 3);
        request("GetObject", 404, 3);
        request("ListObjectsV2", 503, 40_000);
        meters.counter("anvil.s3.sent", "operation", "GetObject").increment(500);
        tenSecondsLater();
        tenSecondsLater();

        TrafficSample first = received.getFirst();
        assertThat(Instant.ofEpochMilli(first.getStartMillis())).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(first.getReads()).isEqualTo(2);
        assertThat(first.getWrites()).as("before the first sample").isZero();
        assertThat(first.getLists()).isOne();
        assertThat(first.getClientErrors()).isOne();
        assertThat(first.getServerErrors()).isOne();
        assertThat(first.getSentBytes()).isEqualTo(500);
        assertThat(first.getDurationsList()).containsExactly(0L, 0L, 2L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 1L);
        assertThat(first.getMaxMillis()).isEqualTo(40_000);
        assertThat(received.get(1).getReads()).isZero();
        assertThat(received.get(1).getDurationsList()).containsOnly(0L);
    }

    @Test
    void samplesAreKeptWhileTheCatalogueIsUnavailable() {
        available = false;
        for (int i = 0; i < TrafficReporter.MAX_UNSENT + 5; i++) {
            tenSecondsLater();
        }
        available = true;
        tenSecondsLater();

        assertThat(received).hasSize(TrafficReporter.MAX_UNSENT);
        assertThat(received.getLast().getStartMillis())
                .isEqualTo(now.minus(TrafficReporter.INTERVAL).toEpochMilli() - 3);
    }
}
