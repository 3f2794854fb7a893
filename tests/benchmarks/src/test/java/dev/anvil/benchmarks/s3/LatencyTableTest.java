package dev.anvil.benchmarks.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencyTableTest {
    @ParameterizedTest
    @CsvSource({"1, 0.5 / ~30 / -", "2, 0.5 / 30 / ~900", "20, 0.5 / 30 / 900"})
    void showsOnlyPercentilesForWhichAllRoundsTogetherHaveEnoughRequests(int rounds, String expected) {
        Histogram micros = new Histogram(3);
        micros.recordValueWithCount(500, 480);
        micros.recordValueWithCount(30_000, 18);
        micros.recordValueWithCount(899_900, 2);
        LatencyTable table = new LatencyTable(List.of("store"));
        for (int round = 0; round < rounds; round++) {
            table.add("put", "store", micros);
        }

        assertThat(table.markdown()).contains("| " + expected + " |");
    }
}
