package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.runtime.database.NoPrimaryException;
import io.grpc.Status;
import io.grpc.StatusException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.transaction.CannotCreateTransactionException;

class GrpcDatabaseExceptionHandlerTest {
    private final SQLExceptionTranslator spring = new JdbcTemplate().getExceptionTranslator();
    private Instant now = Instant.EPOCH;
    private int primary = 1;
    private final DatabaseSpaceGuard space = new DatabaseSpaceGuard(List.of(), () -> primary, () -> now);
    private final GrpcDatabaseExceptionHandler failures = new GrpcDatabaseExceptionHandler(space);

    /**
     * Connections are refused or broken; the server stops, has crashed, is starting, has too many clients, or is a
     * standby.
     */
    @ParameterizedTest
    @ValueSource(strings = {"08001", "08003", "08006", "57P01", "57P02", "57P03", "53300", "25006"})
    void unavailableDatabaseIsUnavailable(String state) {
        assertThat(code(state)).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"40001", "40P01", "55P03"})
    void concurrentChangeIsAborted(String state) {
        assertThat(code(state)).isEqualTo(Status.Code.ABORTED);
    }

    @Test
    void additionsAreRefusedForAWhileAfterTheDiskWasFull() {
        assertThat(code("53100")).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(space.isFull()).isTrue();
        assertThatThrownBy(space::requireForAddition).hasMessageContaining("nearly full");
        now = now.plusSeconds(31);
        assertThat(space.isFull()).isFalse();
        space.requireForAddition();
    }

    @Test
    void closedPoolIsUnavailable() {
        assertThat(code(new CannotCreateTransactionException(
                        "no connection", new SQLException("the pool has been closed"))))
                .isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void callersAreToldWhyThereIsNoPrimary() {
        assertThat(failures.handleException(new CannotCreateTransactionException(
                        "no connection", new NoPrimaryException("this node is alone"))))
                .hasMessage("UNAVAILABLE: this node is alone");
    }

    @Test
    void invalidStatementIsAnInternalError() {
        assertThat(code("42601")).isNull();
        assertThat(code("25P02")).isNull();
    }

    private Status.@Nullable Code code(String state) {
        // Spring's templates throw this exception if the translator does not know the error code.
        SQLException failure = new SQLException("a reason", state);
        return code(Objects.requireNonNullElseGet(
                spring.translate("task", "select 1", failure),
                () -> new UncategorizedSQLException("task", "select 1", failure)));
    }

    private Status.@Nullable Code code(Exception failure) {
        StatusException told = failures.handleException(failure);
        return told == null ? null : told.getStatus().getCode();
    }

    @Test
    void aFullDiskOfTheFormerPrimaryDoesNotStopAdditions() {
        space.noteFailure();
        assertThat(space.isFull()).isTrue();

        primary++;

        assertThat(space.isFull()).isFalse();
    }
}
