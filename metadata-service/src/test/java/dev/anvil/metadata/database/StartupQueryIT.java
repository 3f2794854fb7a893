package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.simple.JdbcClient;

class StartupQueryIT {
    private final JdbcClient jdbc = JdbcClient.create(TestPostgres.empty().dataSource());

    @Test
    void queryIsRepeatedIfTheServerEndsItsSession() {
        assertThat(resultOfAttempts("select pg_terminate_backend(pg_backend_pid())::text", "select 'again'"))
                .isEqualTo("again");
    }

    @Test
    void wrongStatementEndsTheStart() {
        assertThatThrownBy(() -> resultOfAttempts("select * from nothing", "select 'again'"))
                .isInstanceOf(BadSqlGrammarException.class);
    }

    private String resultOfAttempts(String... statements) {
        Iterator<String> attempts = List.of(statements).iterator();
        return StartupQuery.get(
                InstantSource.system(),
                () -> jdbc.sql(attempts.next()).query(String.class).single());
    }
}
