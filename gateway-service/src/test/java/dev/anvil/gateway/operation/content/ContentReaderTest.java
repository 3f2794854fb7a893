package dev.anvil.gateway.operation.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ContentReaderTest {
    private static final int SIZE = 3_000_000;

    private final MemoryGateway gateway = new MemoryGateway();
    private final byte[] bytes = new byte[SIZE];
    private final BucketId bucket;
    private final ObjectVersion version;

    ContentReaderTest() {
        new Random(1).nextBytes(bytes);
        gateway.send("PUT", "/photos");
        gateway.send("PUT", "/photos/cat", bytes);
        bucket = gateway.buckets.find(new BucketName("photos")).orElseThrow().id();
        version = lookUp();
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    private ObjectVersion lookUp() {
        return (ObjectVersion) gateway.objects.lookUp(bucket, new ObjectKey("cat"), null, ByteSelection.ALL);
    }

    private void move() {
        PartLayout part = lookUp().parts().getFirst();
        gateway.objects.moveTo(
                bucket,
                version,
                List.of(new PartLayout(part.number(), part.offset(), gateway.drives.move(part.blob()))));
    }

    @Test
    void readFollowsMovedShards() throws IOException {
        move();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        gateway.reader.read(version, null, ByteRange.whole(SIZE), out);
        assertThat(out.toByteArray()).isEqualTo(bytes);
    }

    @Test
    void readContinuesAfterAPauseInWhichItsShardsWereMoved() throws IOException {
        class SlowClient extends ByteArrayOutputStream implements PacedOutput {
            private int pauses;

            @Override
            public void requireSpareCapacity() {}

            @Override
            public boolean isUnderMemoryPressure() {
                return true;
            }

            @Override
            public boolean offer(ByteBuffer[] units) {
                ByteBuffer offered = units[0];
                byte[] taken = new byte[Math.min(offered.remaining(), 100_003)];
                offered.get(taken);
                writeBytes(taken);
                return false;
            }

            @Override
            public void awaitClient(long heldBytes) {
                if (++pauses == 5) {
                    move();
                }
            }
        }
        SlowClient client = new SlowClient();

        gateway.reader.read(version, null, ByteRange.whole(SIZE), client);

        assertThat(client.toByteArray()).isEqualTo(bytes);
        assertThat(client.pauses).isGreaterThan(5);
    }

    @Test
    void readDoesNotMixOverwrittenVersions() {
        gateway.drives.loseEverything();
        gateway.send("PUT", "/photos/cat", new byte[SIZE]);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThatThrownBy(() -> gateway.reader.read(version, null, ByteRange.whole(SIZE), out))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo("TOO_FEW_SHARDS"));
        assertThat(out.size()).isZero();
    }

    @Test
    void objectIsUnavailableWhileItsDrivesAreAbsent() {
        gateway.drives.kill(3);
        assertThatThrownBy(() ->
                        gateway.reader.read(version, null, ByteRange.whole(SIZE), OutputStream.nullOutputStream()))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(ServiceFailure.Kind.UNAVAILABLE));
    }

    @Test
    void lostContentIsReadFromABackup() throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        gateway.reader.read(version, null, ByteRange.whole(SIZE), stored);
        byte[] content = stored.toByteArray();
        gateway.backup = ranges -> ranges.stream()
                .collect(Collectors.toMap(
                        one -> one,
                        one -> ByteBuffer.wrap(content, (int) one.range().offset(), (int)
                                one.range().length())));
        gateway.drives.loseEverything();
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        gateway.reader.read(version, null, new ByteRange(7, SIZE - 10), out);

        assertThat(Arrays.mismatch(out.toByteArray(), Arrays.copyOfRange(content, 7, SIZE - 3)))
                .isNegative();
    }

    @Test
    void missingShardsAreReported() {
        gateway.drives.loseEverything();
        assertThatThrownBy(() ->
                        gateway.reader.read(version, null, ByteRange.whole(SIZE), OutputStream.nullOutputStream()))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo("OBJECT_LOST"));
        assertThat(gateway.damages).isNotEmpty();
    }
}
