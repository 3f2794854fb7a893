package dev.anvil.checksum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Crc64NvmeTest {
    @Test
    void matchesTheCheckValueOfTheSpecification() {
        Crc64Nvme crc = new Crc64Nvme();
        byte[] check = "123456789".getBytes(StandardCharsets.US_ASCII);
        crc.update(check, 0, check.length);
        assertThat(crc.getValue()).isEqualTo(0xae8b14860a799888L);
        crc.reset();
        assertThat(crc.getValue()).isZero();
    }

    @Test
    void resultDoesNotDependOnTheSizeOfUpdates() {
        compareWithSingleBytes(false);
    }

    @Test
    @RunsIn(Level.CI)
    void nativeCodeHasTheSameResult() {
        assumeTrue(NativeChecksums.AVAILABLE, NativeChecksums::reason);
        compareWithSingleBytes(true);
    }

    private static void compareWithSingleBytes(boolean useNative) {
        Random random = Seed.random();
        for (int length = 0; length < 700; length++) {
            byte[] bytes = new byte[length + 3];
            random.nextBytes(bytes);
            Crc64Nvme atOnce = new Crc64Nvme(useNative);
            atOnce.update(bytes, 3, length);
            Crc64Nvme oneByOne = new Crc64Nvme(false);
            for (int i = 3; i < bytes.length; i++) {
                oneByOne.update(bytes[i]);
            }
            assertThat(atOnce.getValue()).as("length %d", length).isEqualTo(oneByOne.getValue());
        }
    }
}
