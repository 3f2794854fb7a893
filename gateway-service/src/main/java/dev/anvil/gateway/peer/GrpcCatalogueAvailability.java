package dev.anvil.gateway.peer;

import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CatalogueHealthGrpc.CatalogueHealthBlockingStub;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.CheckDatabasesResponse;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Periodically checks through the metadata service whether its databases are available. Checks more often while one is
 * not, so that the gateway becomes ready soon after a start or an outage.
 */
@Component
final class GrpcCatalogueAvailability implements CatalogueAvailability {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration OUTAGE_CHECK_INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final CatalogueHealthBlockingStub stub;
    private volatile @Nullable String problem = "no answer from metadata-service yet";
    private volatile boolean full;
    private volatile boolean wrong;

    GrpcCatalogueAvailability(Channel channel) {
        this.stub = CatalogueHealthGrpc.newBlockingStub(channel);
    }

    @Override
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    @Override
    public boolean isWrong() {
        return wrong;
    }

    @Override
    public boolean isFull() {
        return full;
    }

    /** Updates the state and returns the delay until the next check. */
    Duration check() {
        // The replicas are called in turn, so a second check keeps the gateway ready if only one of them has failed.
        Optional<String> result = checkOnce().flatMap(_ -> checkOnce());
        problem = result.orElse(null);
        return result.isEmpty() ? CHECK_INTERVAL : OUTAGE_CHECK_INTERVAL;
    }

    private Optional<String> checkOnce() {
        try {
            CheckDatabasesResponse response = stub.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .checkDatabases(CheckDatabasesRequest.getDefaultInstance());
            full = response.getFull();
            wrong = false;
            return response.getDatabasesList().stream()
                    .filter(database -> database.getNeeded() && !database.getAnswers())
                    .findFirst()
                    .map(database -> database.getWhyNoPrimary().isEmpty()
                            ? "the " + database.getName() + " database is not reachable from metadata-service"
                            : database.getWhyNoPrimary());
        } catch (StatusRuntimeException e) {
            ServiceFailure failure = GrpcStatusConverter.fromStatus(e);
            wrong = failure.is(RefusalReason.WRONG_CATALOGUE);
            return Optional.of(
                    wrong
                            ? failure.message()
                            : "metadata-service is not reachable: "
                                    + e.getStatus().getCode());
        }
    }

    @Bean
    BackgroundTask catalogueAvailabilityCheck() {
        return new BackgroundTask("catalogue-availability", this::check);
    }
}
