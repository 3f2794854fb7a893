package dev.anvil.blob;

import static org.awaitility.Awaitility.await;

import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.testkit.Seed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;

/** The base of tests that use fake drives. */
abstract class OnFakeDrives {
    static final RedundancyScheme FOUR_TWO = new RedundancyScheme(4, 2);
    static final int UNIT = 4096;
    static final int SMALL = 1024;
    static final InstantSource CLOCK = InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));
    static final BlobIoSettings SETTINGS = new BlobIoSettings(
            UNIT,
            SMALL,
            Duration.ofMillis(100),
            Duration.ofSeconds(30),
            Duration.ofSeconds(30),
            Duration.ofMillis(50),
            Duration.ofSeconds(5),
            Duration.ofMillis(200),
            Duration.ofMillis(100),
            Duration.ofMillis(100),
            2);

    final FakeDrives drives = new FakeDrives();
    final BufferPool buffers = new BufferPool(1 << 20);
    final BlobIo io = new BlobIo(drives, ErasureCoding.choose(CodingKernelType.AUTO), SETTINGS, buffers, CLOCK);
    final List<ShardDamage> damages = new ArrayList<>();
    final Random random = Seed.random();

    @AfterEach
    void assertAllUnitsReleased() {
        await().until(() -> drives.lentUnits() == 0);
    }

    BlobLayout write(RedundancyScheme scheme, List<DriveId> onto, byte[] body) throws IOException {
        return io.writer().write(BlobId.create(CLOCK.instant()), scheme, onto, new ByteArrayInputStream(body));
    }

    byte[] read(BlobLayout blob, ByteRange range) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        io.reader().read(blob, range, BlobSink.to(out), damages::add);
        return out.toByteArray();
    }

    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
