package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.FakeDrives.Trouble;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
final class BlobRewriteTest extends OnFakeDrives {
    private static final RedundancyScheme TWO_TWO = new RedundancyScheme(2, 2);

    @ParameterizedTest
    @ValueSource(ints = {SMALL + 1, 2 * UNIT, 4 * UNIT, 8 * UNIT, 30 * UNIT + 3})
    void contentIsTheSameWithEveryWiderScheme(int length) throws IOException {
        List<DriveId> all = drives.add(12);
        byte[] body = bytes(length);
        BlobLayout first = write(TWO_TWO, all.subList(0, 4), body);

        BlobLayout second = io.rewriter().rewrite(first, FOUR_TWO, all.subList(0, 6), damages::add);
        BlobLayout third = io.rewriter().rewrite(second, new RedundancyScheme(8, 4), all, damages::add);

        assertThat(third.blob()).isEqualTo(first.blob());
        assertThat(third.shards().values())
                .hasSize(12)
                .noneMatch(shard -> shard.shard().isOf(first.blob()));
        assertThat(read(first, ByteRange.whole(length))).isEqualTo(body);
        all.subList(0, 4).forEach(drive -> drives.get(drive).trouble = Trouble.DEAD);
        assertThat(read(third, ByteRange.whole(length))).isEqualTo(body);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void smallBlobGetsMoreCopies(int length) throws IOException {
        byte[] body = bytes(length);
        BlobLayout blob = write(FOUR_TWO, drives.add(6), body);

        BlobLayout copies = io.rewriter().rewrite(blob, RedundancyScheme.copies(5), drives.add(5), damages::add);

        assertThat(copies.shards()).hasSize(5);
        assertThat(read(copies, ByteRange.whole(length))).isEqualTo(body);
    }

    @Test
    void writeQuorumIsNotEnough() throws IOException {
        BlobLayout blob = write(TWO_TWO, drives.add(4), bytes(30 * UNIT));
        List<DriveId> targets = drives.add(6);
        drives.get(targets.getLast()).trouble = Trouble.FULL;

        assertThatThrownBy(() -> io.rewriter().rewrite(blob, FOUR_TWO, targets, damages::add))
                .isInstanceOf(ShardException.class);

        await().until(() ->
                targets.stream().allMatch(drive -> drives.get(drive).sealed.isEmpty()));
    }
}
