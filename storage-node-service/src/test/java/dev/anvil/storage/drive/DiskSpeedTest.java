package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpeedTest {
    private DiskSpeed speed = DiskSpeed.UNKNOWN;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "twenty times slower,                 320,   0,  0,   0,  16, true",
        "the same with a queue,              1600,  20,  4,  20,  16, true",
        "all disks are alike,                 320,   0,  0,   0, 300, false",
        "rotating among solid-state disks,     40,   0,  0,   0,   1, false",
        "the only one with many long reads,  1000,   0, 16,   0,  16, false",
        "the target of a rebuild,             600,   0,  1, 300,  16, false",
        "overloaded processors,               400, 350,  0,   0,  16, false"
    })
    void onlyTheDiskItselfCanMakeItSlow(
            String name, long millis, long scheduling, long accesses, long megabytes, long peers, boolean slow) {
        for (int i = 0; i < DiskSpeed.PROBES; i++) {
            assertThat(speed.slow()).isFalse();
            probe(millis, scheduling, accesses, megabytes, peers);
        }
        assertThat(speed.slow()).as(name).isEqualTo(slow);
    }

    @Test
    void diskThatSpinsUpForEveryRequestIsNotSlow() {
        for (int i = 0; i < 100; i++) {
            probe(i % 3 == 0 ? 15_000 : 16, 0, 0, 0, 16);
            assertThat(speed.slow()).isFalse();
        }
    }

    @Test
    void slowDiskRecoversOnlyAfterSeveralGoodProbes() {
        for (int i = 0; i < DiskSpeed.PROBES; i++) {
            probe(320, 0, 0, 0, 16);
        }
        for (int i = 0; i < DiskSpeed.PROBES; i++) {
            // The peers and the processors now have more to do.
            probe(320, 300, 0, 0, 90);
        }
        for (int i = 0; i < DiskSpeed.PROBES / 2; i++) {
            assertThat(speed.slow()).isTrue();
            probe(16, 0, 0, 0, 16);
        }
        assertThat(speed.slow()).isFalse();
    }

    private void probe(long millis, long scheduling, long accesses, long megabytes, long peers) {
        speed = speed.after(
                new DiskSpeed.Probe(
                        Duration.ofMillis(millis), Duration.ofMillis(scheduling), accesses, megabytes << 20),
                Collections.nCopies(5, Duration.ofMillis(peers)));
    }
}
