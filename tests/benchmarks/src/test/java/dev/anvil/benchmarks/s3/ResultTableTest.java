package dev.anvil.benchmarks.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class ResultTableTest {
    @Test
    void voidRoundsEnterNeitherMediansNorRatios() {
        ResultTable table = new ResultTable("rate", List.of("a", "b", "c"));
        table.add("put", "a", 100);
        table.add("put", "b", 200);
        table.add("put", "b", 2, true);
        table.add("get", "a", 100);
        table.add("get", "b", 50);
        table.add("get", "c", 3, true);

        assertThat(table.markdownWithRatios().replaceAll(" +", " "))
                .contains("| put | 100 | 200 | - | 0.50 |", "| get | 100 | 50 | void: 3 | void |")
                .contains("Foreign load has made 2 of these measurements void.");
    }

    @Test
    void comparesTheMedianWithTheBestOtherStore() {
        ResultTable table = new ResultTable("rate", List.of("a", "b", "c"));
        DoubleStream.of(9_000, 1, 1_500).forEach(value -> table.add("put", "a", value));
        DoubleStream.of(2, 3).forEach(value -> table.add("put", "b", value));
        table.add("put", "c", 2_000);
        table.add("get", "a", 7);

        assertThat(table.spread().median("put", "b")).isEqualTo(40);

        assertThat(table.markdownWithRatios()).isEqualTo("""
                | rate |     a |    b |     c | a / best other |
                | ---  |  ---: | ---: |  ---: |           ---: |
                | put  | 1,500 |  2.5 | 2,000 |           0.75 |
                | get  |     7 |    - |     - |              - |

                """);
    }
}
