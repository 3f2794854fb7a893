package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.PostgresUrl;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Test;

class DatabaseWaitTest {
    private static final String VARIABLE = "REGIONAL_DATABASE_URL";

    private final DatabaseWait retry = new DatabaseWait(
            VARIABLE, PostgresUrl.parse(VARIABLE, "postgres://user:password@host:5432/name"), InstantSource.system());

    @Test
    void migrationIsRepeatedAfterAFailover() {
        assertThat(attemptsAfterFailure("57P01")).isEqualTo(2);
    }

    @Test
    void missingPrivilegeEndsTheStartup() {
        assertThatThrownBy(() -> attemptsAfterFailure("42501")).isInstanceOf(InvalidSettingException.class);
    }

    private int attemptsAfterFailure(String state) {
        AtomicInteger attempts = new AtomicInteger();
        return retry.retryUntilReachable(() -> {
            if (attempts.incrementAndGet() == 1) {
                throw new FlywayException(new SQLException("the migration failed", state));
            }
            return attempts.get();
        });
    }
}
