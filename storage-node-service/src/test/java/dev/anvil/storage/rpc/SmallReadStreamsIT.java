package dev.anvil.storage.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.SmallRead;
import dev.anvil.storage.v1.SmallReadAnswer;
import dev.anvil.storage.v1.SmallReadLimit;
import dev.anvil.testkit.Seed;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class SmallReadStreamsIT {
    private static final int LARGEST = SmallReadLimit.SMALL_READ_LIMIT_BYTES_VALUE - 1;

    private static final UnknownFieldSet PADDING = UnknownFieldSet.newBuilder()
            .addField(
                    1_000,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFrom(new byte[LARGEST]))
                            .build())
            .build();

    private final byte[] content = new byte[LARGEST + 1];
    private RunningNode node;
    private String drive;
    private BlockingClientCall<SmallRead, SmallReadAnswer> stream;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Seed.random().nextBytes(content);
        node = RunningNode.start(folder, 1);
        drive = node.drives().getFirst().getDriveId();
        stream = ShardServiceGrpc.newBlockingV2Stub(node.channel()).readSmallUnits();
        assertThat(stream.read()).isEqualTo(SmallReadAnswer.getDefaultInstance());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void missingAndLargeUnitsAreDeclinedAndTheStreamContinues() throws Exception {
        for (ShardId declined : List.of(ShardId.create(Instant.now()), write(LARGEST + 1))) {
            stream.write(read(1, declined));
            assertThat(stream.read())
                    .isEqualTo(SmallReadAnswer.newBuilder().setId(1).build());
        }
        stream.write(read(2, write(LARGEST)));
        assertThat(stream.read().getUnit().getData()).isEqualTo(ByteString.copyFrom(content, 0, LARGEST));
    }

    /** The windows of HTTP/2 hold some megabytes of requests and of answers, which are about as large here. */
    @Test
    void clientThatDoesNotReadIsSlowedDownAndLosesNoAnswer() throws Exception {
        List<ShardId> shards = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            shards.add(write(LARGEST - i));
        }
        int sent = 0;
        try {
            for (; sent < 2_000; sent++) {
                SmallRead.Builder padded = read(sent, shards.get(sent % 4)).toBuilder();
                padded.getReadBuilder().setUnknownFields(PADDING);
                stream.write(padded.build(), 2, TimeUnit.SECONDS);
            }
        } catch (TimeoutException _) {
            // The node takes no further reads.
        }
        assertThat(sent).isBetween(SmallReadLimit.SMALL_READ_LIMIT_UNANSWERED_VALUE, 1_000);
        Set<Long> answered = new HashSet<>();
        while (answered.size() < sent) {
            SmallReadAnswer answer = stream.read();
            assertThat(answered.add(answer.getId())).isTrue();
            assertThat(answer.getUnit().getData())
                    .isEqualTo(ByteString.copyFrom(content, 0, LARGEST - (int) (answer.getId() % 4)));
        }
    }

    @Test
    void readsAreDeclinedWhileTheNodeHasTooManyUnsentUnits() throws Exception {
        SmallRead read = read(1, write(1));
        Semaphore permits = node.bean(UnsentUnits.class).permits(Urgency.CLIENT);
        int all = permits.drainPermits();
        stream.write(read);
        assertThat(stream.read().hasUnit()).isFalse();
        permits.release(all);
        stream.write(read);
        assertThat(stream.read().hasUnit()).isTrue();
        await().until(() -> permits.availablePermits() == all);
    }

    /** A call of its own has the same permits. Its shard is larger than the window of HTTP/2. */
    @Test
    void unreadCallKeepsAPermitUntilItIsCancelled() throws Exception {
        ShardId shard = ShardId.create(Instant.now());
        WriteClient writer = new WriteClient(node.channel(), drive);
        int units = 128;
        for (int i = 0; i < units; i++) {
            writer.append(shard, i, content);
        }
        assertThat(writer.seal(shard, units, (long) units * content.length)
                        .get()
                        .hasSealed())
                .isTrue();
        Semaphore permits = node.bean(UnsentUnits.class).permits(Urgency.CLIENT);
        int all = permits.availablePermits();
        ReadShardRequest whole =
                read(1, shard).getRead().toBuilder().setStripes(0).build();

        var unread = ShardServiceGrpc.newBlockingV2Stub(node.channel()).readShard(whole);
        await().during(Duration.ofMillis(500)).until(() -> permits.availablePermits() == all - 1);
        assertThat(node.blocking().readShard(whole)).toIterable().hasSize(units);
        unread.cancel("the reader has gone", null);
        await().until(() -> permits.availablePermits() == all);
    }

    @Test
    void messageThatIsLargerThanAnyUnitIsRefusedBeforeItIsParsed() throws Exception {
        SmallRead.Builder huge = SmallRead.newBuilder();
        huge.getReadBuilder().setShardId(ByteString.copyFrom(new byte[2 << 20]));
        stream.write(huge.build());
        assertThatThrownBy(stream::read).isInstanceOf(StatusException.class);
    }

    @Test
    void stoppingNodeEndsTheStreamInsteadOfWaitingForIt() throws Exception {
        stream.write(read(1, write(1)));
        assertThat(stream.read().hasUnit()).isTrue();
        node.stop();
        assertThat(stream.read()).as("the regular end of the stream").isNull();
    }

    private ShardId write(int length) throws Exception {
        ShardId shard = ShardId.create(Instant.now());
        WriteClient writer = new WriteClient(node.channel(), drive);
        assertThat(writer.appendAndSeal(shard, 0, Arrays.copyOf(content, length), length)
                        .get()
                        .hasSealed())
                .isTrue();
        writer.complete();
        return shard;
    }

    private SmallRead read(long id, ShardId shard) {
        return SmallRead.newBuilder()
                .setId(id)
                .setRead(ReadShardRequest.newBuilder()
                        .setDriveId(drive)
                        .setShardId(UuidBytes.of(shard.value()))
                        .setStripes(1))
                .build();
    }
}
