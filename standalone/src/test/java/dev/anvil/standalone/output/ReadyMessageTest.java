package dev.anvil.standalone.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.Disk;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadyMessageTest {
    @ParameterizedTest
    @CsvSource({
        "'pool tank,pool tank', true",
        "'sda+sdb,sda+sdb', true",
        "pool tank, false",
        "'sda,sda', false",
        "'pool a,pool b', false"
    })
    void onlySeveralDrivesOnOneArrayPayTwice(String names, boolean advised) {
        List<Disk> disks = Stream.of(names.split(",", -1))
                .map(name -> new Disk(name, false))
                .toList();

        assertThat(ReadyMessage.adviceForArray(disks).orElse("").contains("--drives 1"))
                .isEqualTo(advised);
    }
}
