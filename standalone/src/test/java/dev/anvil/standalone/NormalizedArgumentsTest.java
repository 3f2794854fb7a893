package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NormalizedArgumentsTest {
    @ParameterizedTest
    @CsvSource(
            emptyValue = "",
            value = {
                "'', up",
                "anvil, up",
                "anvil --init-cluster, up|--init-cluster",
                "--data /srv, up|--data|/srv",
                "up --help, up|--help",
                "help up, up|--help",
                "help admin nodes invite, admin nodes invite|--help",
                "help admin database, admin database move|--help",
                "help rotate, rotate|--help",
                "minio server /data, server|/data",
                "--help, --help",
                "anvil admin regions create north, admin|regions|create|north",
                "admin bootstrap --json, admin bootstrap|--json",
                "admin nodes invite --valid-for 1h, admin nodes invite|--valid-for|1h",
                "admin database move -, admin database move|-",
                "admin database, admin database move|--help",
                "admin nodes list, admin|nodes|list",
                "cp anvil s3://a/b, cp|anvil|s3://a/b"
            })
    void startsANodeWithoutACommand(String typed, String meant) {
        String[] arguments = typed.isEmpty() ? new String[0] : typed.split(" ");
        assertThat(String.join("|", StandaloneApplication.normalize(arguments))).isEqualTo(meant);
    }
}
