package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulated file system, of which the reserve occupies a part. */
class SpaceMonitorTest {
    private static final long MEGABYTE = 1 << 20;

    @TempDir
    private Path folder;

    private long unusedByOthers = 1_000 * MEGABYTE;
    private final List<Boolean> applied = new ArrayList<>();
    private SpaceReserve reserve = new SpaceReserve(Path.of("unused"), () -> 0);
    private SpaceMonitor monitor = new SpaceMonitor(reserve, false, Duration.ZERO, applied::add);

    @BeforeEach
    void start() {
        reserve = new SpaceReserve(folder.resolve("reserve"), this::free);
        monitor = new SpaceMonitor(reserve, false, Duration.ZERO, applied::add);
    }

    private long free() throws IOException {
        return Math.max(0, unusedByOthers - reserved());
    }

    private long reserved() throws IOException {
        Path file = folder.resolve("reserve");
        return Files.exists(file) ? Files.size(file) : 0;
    }

    private void checkRepeatedly() throws InterruptedException {
        for (int i = 0; i < 4; i++) {
            monitor.check();
        }
    }

    @Test
    void reserveIsCreatedWithoutDelayOfAdditions() throws Exception {
        checkRepeatedly();
        assertThat(reserved()).isEqualTo(SpaceReserve.SIZE);
        assertThat(applied).isEmpty();
    }

    @Test
    void additionsAreRefusedBeforeTheReserveIsNeeded() throws Exception {
        checkRepeatedly();
        unusedByOthers = SpaceMonitor.LIMIT - MEGABYTE;
        checkRepeatedly();
        assertThat(applied).containsExactly(true);
        assertThat(reserved()).isEqualTo(SpaceReserve.SIZE);

        unusedByOthers = SpaceMonitor.LIMIT + MEGABYTE;
        checkRepeatedly();
        assertThat(applied).as("near the limit").containsExactly(true);
        unusedByOthers = 1_000 * MEGABYTE;
        checkRepeatedly();
        assertThat(applied).containsExactly(true, false);
    }

    @Test
    void aMemberKnowsThatItsDiskIsFullBeforeItRefusesAdditions() throws Exception {
        monitor = new SpaceMonitor(reserve, false, Duration.ofSeconds(4), applied::add);
        unusedByOthers = SpaceMonitor.LIMIT - MEGABYTE;
        checkRepeatedly();
        assertThat(monitor.isFull()).isTrue();
        assertThat(applied).isEmpty();

        monitor.check();
        assertThat(applied).containsExactly(true);
    }

    @Test
    void theDelayEndsBeforeAdditionsHaveUsedUpTheReserve() throws Exception {
        monitor = new SpaceMonitor(reserve, false, Duration.ofSeconds(10), applied::add);
        monitor.check();
        unusedByOthers = SpaceMonitor.HARD_LIMIT - MEGABYTE;
        monitor.check();
        assertThat(applied).containsExactly(true);
    }

    @Test
    void theReserveMakesRoomForTheSegmentOfAHandoverUnlessAnotherProgramTakesIt() throws Exception {
        checkRepeatedly();
        unusedByOthers = SpaceReserve.SIZE + 40 * MEGABYTE;
        assertThat(reserve.hasRoomForSegment()).isTrue();
        unusedByOthers = SpaceReserve.SIZE;
        assertThat(reserve.hasRoomForSegment()).isFalse();

        monitor.check();
        assertThat(monitor.isFull()).isTrue();
        assertThat(reserve.hasRoomForSegment()).isTrue();

        unusedByOthers -= 16 * MEGABYTE;
        monitor.check();
        assertThat(reserve.hasRoomForSegment()).isFalse();
    }

    @Test
    void aServerThatStartsOnAFullDiskKeepsRefusing() throws Exception {
        monitor = new SpaceMonitor(reserve, true, Duration.ofSeconds(10), applied::add);
        unusedByOthers = SpaceMonitor.LIMIT - MEGABYTE;
        checkRepeatedly();
        assertThat(applied).isEmpty();
    }

    @Test
    void halfOfTheReserveIsKeptForTheNextStart() throws Exception {
        checkRepeatedly();
        unusedByOthers = SpaceReserve.SIZE;
        checkRepeatedly();
        assertThat(reserved()).isEqualTo(SpaceReserve.HALF);
        unusedByOthers = SpaceReserve.HALF;
        checkRepeatedly();
        assertThat(reserved()).isEqualTo(SpaceReserve.HALF);

        reserve.prepareStart();
        assertThat(free()).isEqualTo(SpaceReserve.HALF);
        checkRepeatedly();
        assertThat(free()).as("PostgreSQL runs on this space").isEqualTo(SpaceReserve.SCARCE);
        assertThat(reserved()).as("for a further start").isEqualTo(SpaceReserve.HALF - SpaceReserve.SCARCE);

        unusedByOthers = 1_000 * MEGABYTE;
        checkRepeatedly();
        assertThat(reserved()).isEqualTo(SpaceReserve.SIZE);
    }

    @Test
    void startWithEnoughSpaceKeepsTheReserve() throws Exception {
        checkRepeatedly();
        reserve.prepareStart();
        assertThat(reserved()).isEqualTo(SpaceReserve.SIZE);
    }
}
