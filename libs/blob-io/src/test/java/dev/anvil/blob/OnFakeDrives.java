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
    static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    final FakeDrives drives = new FakeDrives();
    final BufferPool buffers = new BufferPool(1 << 20);
    final List<ShardDamage> damages = new ArrayList<>();
    final Random random = Seed.random();

    /** With hedged reads, a pause of the machine would change which drives are read. */
    BlobIo io = hedgingAfter(Duration.ofHours(1));

    final BlobIo hedgingAfter(Duration delay) {
        BlobIoSettings settings = new BlobIoSettings(
                UNIT,
                SMALL,
                Duration.ofMillis(100),
                Duration.ofSeconds(30),
                Duration.ofSeconds(30),
                Duration.ofMillis(50),
                READ_TIMEOUT,
                Duration.ofMillis(200),
                delay,
                delay,
                2);
        return new BlobIo(drives, ErasureCoding.choose(CodingKernelType.AUTO), settings, buffers, CLOCK);
    }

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
