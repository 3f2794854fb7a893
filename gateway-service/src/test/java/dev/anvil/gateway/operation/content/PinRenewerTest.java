package dev.anvil.gateway.operation.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.blob.BlobPins.PinResult;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.VersionId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PinRenewerTest {
    private static final int MANY = 2_500;

    private final Set<BlobId> dead = new HashSet<>();
    private final List<BlobId> held = new ArrayList<>();
    private final PinRenewer reads = new PinRenewer(this::hold);

    private PinResult hold(List<BlobId> blobs) {
        assertThat(blobs).hasSizeLessThanOrEqualTo(1_000);
        held.addAll(blobs);
        Set<BlobId> found = new HashSet<>(blobs);
        found.retainAll(dead);
        return new PinResult(found, Duration.ofSeconds(30));
    }

    private List<BlobId> heldInARound() {
        held.clear();
        reads.renew();
        return held;
    }

    private static ObjectVersion version(List<PartLayout> parts) {
        int first = Math.min(parts.size(), 2);
        ByteBuffer later = ByteBuffer.allocate(24 * (parts.size() - first));
        for (PartLayout part : parts.subList(first, parts.size())) {
            later.putLong(part.offset())
                    .putLong(blob(part).value().getMostSignificantBits())
                    .putLong(blob(part).value().getLeastSignificantBits());
        }
        return new ObjectVersion(
                new ObjectKey("film"),
                VersionId.NULL,
                true,
                10L * parts.size(),
                new ETag("0".repeat(32)),
                Instant.EPOCH,
                List.of(),
                ObjectAttributes.NONE,
                parts.subList(0, first),
                new ObjectBlobOffsets(later.flip()),
                parts.size());
    }

    private static List<PartLayout> parts(int count) {
        List<PartLayout> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            BlobLayout blob =
                    new BlobLayout(BlobId.create(Instant.now()), 10, new RedundancyScheme(1, 0), 10, Map.of());
            parts.add(new PartLayout(i + 1, 10L * i, blob));
        }
        return parts;
    }

    private static BlobId blob(PartLayout part) {
        return part.blob().blob();
    }

    @Test
    void shortReadsAreNotRegistered() {
        reads.begin(version(parts(3)));
        assertThat(heldInARound()).isEmpty();
    }

    @Test
    void oneBlobIsSufficientForALiveObject() {
        List<PartLayout> parts = parts(3);
        reads.begin(version(parts));
        reads.renew();
        assertThat(heldInARound()).containsExactly(blob(parts.getLast()));
    }

    @Test
    void onlyAStalledReadOfADeletedObjectLosesItsBlobs() {
        List<PartLayout> parts = parts(3);
        dead.addAll(List.of(blob(parts.get(0)), blob(parts.get(1))));
        var stalled = reads.begin(version(parts.subList(0, 1)));
        var slow = reads.begin(version(parts.subList(1, 2)));
        reads.begin(version(parts.subList(2, 3)));
        stalled.sent(1 << 30);

        for (Duration time = Duration.ZERO; time.toHours() < 2; time = time.plus(reads.untilNextRenewal())) {
            stalled.sent(1_000);
            slow.sent(40_000);
            reads.renew();
        }

        assertThat(heldInARound()).containsOnly(blob(parts.get(1)), blob(parts.get(2)));
    }

    @Test
    void allBlobsOfADeletedObjectAreKeptUntilTheReadEnds() {
        List<PartLayout> parts = parts(MANY);
        parts.forEach(part -> dead.add(blob(part)));
        var reading = reads.begin(version(parts));
        reads.begin(version(parts(1)));
        reads.renew();
        assertThat(heldInARound()).containsAll(dead).hasSize(MANY + 2);
        reading.close();
        assertThat(heldInARound()).hasSize(1);
    }
}
