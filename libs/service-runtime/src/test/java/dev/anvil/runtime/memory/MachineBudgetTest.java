package dev.anvil.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineBudgetTest {
    @ParameterizedTest
    @CsvSource({
        "1, 2, 443, 154, 84",
        "2, 2, 1085, 380, 207",
        "8, 4, 2176, 1731, 944",
        "16, 8, 4352, 3534, 1927",
        "48, 64, 20162, 10743, 5859"
    })
    void partsFollowTheMemoryAndTheCores(long gib, int cores, long heapMib, long directMib, long postgresMib) {
        MachineBudget budget = MachineBudget.of(gib << 30, (gib << 30) * 54 / 100, cores);

        assertThat(budget.heapBytes() >> 20).isEqualTo(heapMib);
        assertThat(budget.directBytes() >> 20).isEqualTo(directMib);
        assertThat(budget.postgresBytes() >> 20).isEqualTo(postgresMib);
    }

    @ParameterizedTest
    @CsvSource({
        "2, up, '', -Danvil.alone -XX:+UseSerialGC",
        "4, up, '', ''",
        "2, join, '', ''",
        "2, up --network, '', ''",
        "2, up, ANVIL_NETWORK=node-1, ''",
        "2, up, ANVIL_JAVA_OPTS=-XX:+UseZGC, -XX:+UseZGC",
        "4, join, ANVIL_JAVA_OPTS=-Xmx384m, -XX:+UseSerialGC -Xmx384m",
        "4, up, ANVIL_MEMORY=12GiB, -XX:MaxRAM=12G",
        "4, up, ANVIL_MEMORY=1536MiB, -XX:MaxRAM=1536M",
        "4, up, ANVIL_MEMORY=1.5GiB, ''",
        "4, up, ANVIL_MEMORY=1MiB, ''",
        "4, up --ephemeral, ANVIL_MEMORY=12GiB, -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m"
    })
    void launcherPassesTheMemoryAndChoosesTheCollector(
            int cores, String command, String setting, String options, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("settings.env"), setting + "\n");
        String script =
                "getconf() { echo %d; }; . \"$0\"; echo $(node_java_options %s) >options".formatted(cores, command);
        String launcher = Checkout.root().resolve("anvil-cli/run-client.sh").toString();

        new Tool(folder, Map.of())
                .run("env", "-i", "ANVIL_DATA=.", "sh", "-euc", script, launcher)
                .succeeded();

        assertThat(folder.resolve("options")).content().isEqualTo(options + "\n");
    }
}
