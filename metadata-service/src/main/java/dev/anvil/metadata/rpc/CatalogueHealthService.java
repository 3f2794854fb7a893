package dev.anvil.metadata.rpc;

import dev.anvil.metadata.database.DatabaseHealth;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.CheckDatabasesResponse;
import dev.anvil.metadata.v1.DatabaseState;
import java.util.Locale;
import org.springframework.stereotype.Component;

@Component
final class CatalogueHealthService extends UnaryGrpcService {
    private final DatabaseHealth databases;
    private final DatabaseSpaceGuard space;

    CatalogueHealthService(DatabaseHealth databases, DatabaseSpaceGuard space) {
        super(CatalogueHealthGrpc.getServiceDescriptor());
        this.databases = databases;
        this.space = space;
    }

    CheckDatabasesResponse checkDatabases(CheckDatabasesRequest request) {
        CheckDatabasesResponse.Builder response =
                CheckDatabasesResponse.newBuilder().setFull(space.isFull());
        databases
                .check()
                .forEach(state -> response.addDatabases(DatabaseState.newBuilder()
                        .setName(state.schema().name().toLowerCase(Locale.ROOT))
                        .setAnswers(state.reachable())
                        .setNeeded(state.required())));
        return response.build();
    }
}
