package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.SweepState;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.catalogue.peer.CatalogueHeader;
import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.model.CatalogueStamp;
import io.grpc.ClientInterceptors;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WrongCatalogueInterceptorIT {
    private static final UUID OTHER = new UUID(0, 1);

    private final ExpectedCatalogue expected = new ExpectedCatalogue();

    @Test
    void callForAnotherCatalogueIsRefused() {
        RunningService service = RunningService.shared();
        expected.noteServed(new CatalogueStamp(OTHER, 1));
        assertThatThrownBy(() -> call(service)).hasMessageContaining("the drives belong to catalogue " + OTHER);

        var _ = new StampCache(service.channel(), expected, InstantSource.system()).refresh();
        assertThat(call(service).getHalted()).isFalse();
    }

    @Test
    void databaseThatIsReplacedUnderTheServiceIsNotUsed() throws SQLException {
        TestPostgres regional = TestPostgres.empty();
        try (RunningService service = RunningService.start(TestPostgres.empty(), regional);
                Connection connection = regional.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            UUID own = new StampCache(service.channel(), expected, InstantSource.system())
                    .refresh()
                    .catalogue();

            statement.execute("update catalogue set catalogue_id = '" + OTHER + "'");
            statement.execute("select pg_terminate_backend(pid) from pg_stat_activity"
                    + " where datname = current_database() and pid <> pg_backend_pid()");
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> call(service)).hasMessageContaining("now contains catalogue " + OTHER));

            statement.execute("update catalogue set catalogue_id = '" + own + "'");
            await().ignoreExceptions().until(() -> !call(service).getHalted());
        }
    }

    private SweepState call(RunningService service) {
        var stub = BlobCatalogueGrpc.newBlockingStub(
                ClientInterceptors.intercept(service.channel(), new CatalogueHeader(expected)));
        return expected.commit(
                expected.generation(), () -> stub.getSweepState(GetSweepStateRequest.getDefaultInstance()));
    }
}
