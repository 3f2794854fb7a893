package dev.anvil.blob.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.blob.ShardRead;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardUnit;
import dev.anvil.storage.v1.SmallRead;
import dev.anvil.storage.v1.SmallReadAnswer;
import dev.anvil.storage.v1.SmallReadLimit;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SmallReadsTest {
    private final List<FakeStream> streams = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final SmallReads reads = new SmallReads(new FakeChannel(), nanos::get);

    @BeforeEach
    void openTheStream() {
        assertThat(read(0)).as("a read before the node has accepted the stream").isEmpty();
        streams.getFirst().listener().onHeaders(new Metadata());
    }

    @Test
    void answersReachTheirReadsInAnyOrder() {
        assertThat(read(1)).isPresent();
        assertThat(read(2)).isPresent();
        streams.getFirst().answer(1);
        streams.getFirst().answer(0);
        streams.getFirst().answer(0);
        assertThat(events).containsExactly("read 2 got unit 2", "read 1 got unit 1");
    }

    @Test
    void declinedReadIsRepeatedAsAnOrdinaryCall() {
        ShardRead read = read(1).orElseThrow();
        FakeStream stream = streams.getFirst();
        long id = stream.sent.getFirst().getId();
        stream.listener().onMessage(SmallReadAnswer.newBuilder().setId(id).build());
        read.cancel();
        assertThat(events).containsExactly("call 1 requested 1", "call 1 was cancelled");
    }

    @Test
    void endOfTheStreamRepeatsTheReadsThatAreStillWanted() {
        read(1).orElseThrow().cancel();
        assertThat(read(2)).isPresent();
        streams.getFirst().listener().onClose(Status.UNAVAILABLE, new Metadata());
        assertThat(events).containsExactly("call 2 requested 1");
    }

    @Test
    void nodeWithoutTheMethodIsAskedOnceASecond() {
        streams.getFirst().listener().onClose(Status.UNIMPLEMENTED, new Metadata());
        assertThat(read(1)).isEmpty();
        assertThat(streams).hasSize(1);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(read(2)).isEmpty();
        assertThat(streams).hasSize(2);
    }

    @Test
    void hangingDriveGetsNoFurtherReadsUntilItAnswers() {
        for (int i = 0; i < SmallReadLimit.SMALL_READ_LIMIT_UNANSWERED_VALUE; i++) {
            read(i).orElseThrow().cancel();
        }
        assertThat(read(100)).isEmpty();
        streams.getFirst().answer(0);
        assertThat(events).isEmpty();
        assertThat(read(101)).isPresent();
    }

    @Test
    void silentStreamIsReplacedAndItsReadsAreRepeated() {
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        assertThat(read(1)).as("a read after an idle time").isPresent();
        nanos.addAndGet(Duration.ofSeconds(6).toNanos());
        assertThat(read(2)).isEmpty();
        assertThat(events).containsExactly("call 1 requested 1");
        assertThat(streams).hasSize(2);
    }

    private Optional<ShardRead> read(int stripe) {
        return reads.tryRead(
                ReadShardRequest.newBuilder().setFirstStripe(stripe).build(),
                unit -> events.add("read " + stripe + " got unit " + unit.getStripe()),
                () -> new ShardRead() {
                    @Override
                    public void request(int units) {
                        events.add("call " + stripe + " requested " + units);
                    }

                    @Override
                    public void cancel() {
                        events.add("call " + stripe + " was cancelled");
                    }
                });
    }

    private final class FakeChannel extends Channel {
        @Override
        @SuppressWarnings("unchecked") // Only one method is called.
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            streams.add(new FakeStream());
            return (ClientCall<Q, A>) streams.getLast();
        }

        @Override
        public String authority() {
            return "node";
        }
    }

    private static final class FakeStream extends ClientCall<SmallRead, SmallReadAnswer> {
        private final List<SmallRead> sent = new ArrayList<>();
        private final List<Listener<SmallReadAnswer>> listeners = new ArrayList<>();

        Listener<SmallReadAnswer> listener() {
            return listeners.getFirst();
        }

        void answer(int index) {
            SmallRead read = sent.get(index);
            listener()
                    .onMessage(SmallReadAnswer.newBuilder()
                            .setId(read.getId())
                            .setUnit(ShardUnit.newBuilder()
                                    .setStripe(read.getRead().getFirstStripe()))
                            .build());
        }

        @Override
        public void start(Listener<SmallReadAnswer> listener, Metadata headers) {
            listeners.add(listener);
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            listener().onClose(Status.CANCELLED, new Metadata());
        }

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(SmallRead read) {
            sent.add(read);
        }
    }
}
