package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;

class DatabaseOutageClassifierTest {
    @ParameterizedTest
    @CsvSource({
        "42501, could not extend file: Read-only file system, true",
        "58030, could not read blocks: Input/output error, true",
        "42501, permission denied for table blob, false",
    })
    void failedDiskIsAnOutageButAMissingPrivilegeIsNot(String state, String message, boolean outage) {
        Exception failure = Objects.requireNonNull(
                new SQLExceptionSubclassTranslator().translate("query", "select", new SQLException(message, state)));

        assertThat(DatabaseOutageClassifier.caused(failure)).isEqualTo(outage);
    }
}
