package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.blob.FakeDrives.Trouble;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A corrupt unit costs its stripe one unit, and says nothing about the other units of its shard. */
@Timeout(300)
final class DamagedStripesTest extends OnFakeDrives {
    private static final int STRIPES = 40;
    private static final int STRIPE_BYTES = 4 * UNIT;

    @ParameterizedTest
    @CsvSource({"4, 2", "2, 2", "2, 1", "1, 2", "1, 1"})
    void blobIsReadAndRebuiltOnItsOwnDrivesIfEveryStripeHasJustEnoughUnits(int data, int parity) throws IOException {
        RedundancyScheme scheme = new RedundancyScheme(data, parity);
        List<DriveId> all = drives.add(scheme.shards());
        byte[] body = bytes(STRIPES * data * UNIT - 5);
        BlobLayout blob = write(scheme, all, body);
        List<DriveId> shuffled = new ArrayList<>(all);
        for (int stripe = 0; stripe < STRIPES; stripe++) {
            Collections.shuffle(shuffled, random);
            corrupt(stripe, shuffled.subList(0, parity));
        }

        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(damages).doesNotHaveDuplicates();

        BlobLayout rebuilt = io.rewriter().copy(blob, blob.shards().keySet(), blob.drives(), _ -> {}, (_, refusal) -> {
            throw refusal;
        });
        blob.shards().forEach((slot, old) -> {
            var shards = drives.get(old.drive()).sealed;
            assertThat(shards.get(rebuilt.shard(slot).orElseThrow().shard()))
                    .containsExactlyElementsOf(shards.get(old.shard()));
        });

        BlobLayout rewritten = io.rewriter().rewrite(blob, FOUR_TWO, drives.add(6), _ -> {});
        assertThat(read(rewritten, ByteRange.whole(body.length))).isEqualTo(body);
    }

    @Test
    void undecodableStripeCostsNeitherOtherStripesNorShards() throws IOException {
        List<DriveId> six = drives.add(6);
        byte[] body = bytes(STRIPES * STRIPE_BYTES);
        BlobLayout blob = write(FOUR_TWO, six, body);
        corrupt(7, six.subList(0, 3));

        assertThatThrownBy(() -> read(blob, ByteRange.whole(body.length)))
                .isInstanceOfSatisfying(
                        TooFewShardsException.class, e -> assertThat(e.isLost()).isTrue())
                .hasMessageContaining("stripe 7");
        assertThatThrownBy(() -> io.rewriter()
                        .copy(
                                blob,
                                Set.of(0, 1, 2),
                                blob.without(Set.of(3, 4, 5)).drives(),
                                _ -> {},
                                (_, _) -> {}))
                .isInstanceOf(TooFewShardsException.class);

        assertThat(drives.sealedShards()).isEqualTo(6);
        assertThat(read(blob, new ByteRange(0, 7 * STRIPE_BYTES))).isEqualTo(Arrays.copyOf(body, 7 * STRIPE_BYTES));
        assertThat(read(blob, new ByteRange(8 * STRIPE_BYTES, body.length - 8 * STRIPE_BYTES)))
                .isEqualTo(Arrays.copyOfRange(body, 8 * STRIPE_BYTES, body.length));
    }

    @Test
    void damageInOtherStripesDoesNotMakeABlobLostThatWaitsForADrive() throws IOException {
        List<DriveId> six = drives.add(6);
        BlobLayout blob = write(FOUR_TWO, six, bytes(STRIPES * STRIPE_BYTES));
        drives.get(six.get(5)).trouble = Trouble.DEAD;
        corrupt(1, six.subList(0, 1));
        corrupt(5, six.subList(1, 2));
        corrupt(9, six.subList(2, 4));

        assertThatThrownBy(() -> read(blob, ByteRange.whole(blob.length())))
                .isInstanceOfSatisfying(
                        TooFewShardsException.class, e -> assertThat(e.isLost()).isFalse())
                .hasMessageContaining("stripe 9");
    }

    private void corrupt(int stripe, List<DriveId> on) {
        on.forEach(drive -> drives.get(drive).corruptStripes.add(stripe));
    }
}
