package dev.anvil.metadata.rpc;

import dev.anvil.admin.v1.CopiesDescription;
import dev.anvil.metadata.database.CatalogueCopiesReader;
import dev.anvil.metadata.database.DatabaseHealth;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.CheckDatabasesResponse;
import dev.anvil.metadata.v1.DatabaseState;
import dev.anvil.metadata.v1.DescribeCopiesRequest;
import dev.anvil.status.CopiesProtoConverter;
import java.util.Locale;
import org.springframework.stereotype.Component;

@Component
final class CatalogueHealthService extends UnaryGrpcService {
    private final DatabaseHealth databases;
    private final DatabaseSpaceGuard space;
    private final CatalogueCopiesReader copies;

    CatalogueHealthService(DatabaseHealth databases, DatabaseSpaceGuard space, CatalogueCopiesReader copies) {
        super(CatalogueHealthGrpc.getServiceDescriptor());
        this.databases = databases;
        this.space = space;
        this.copies = copies;
    }

    CopiesDescription describeCopies(DescribeCopiesRequest request) {
        return CopiesProtoConverter.message(copies.read());
    }

    CheckDatabasesResponse checkDatabases(CheckDatabasesRequest request) {
        CheckDatabasesResponse.Builder response =
                CheckDatabasesResponse.newBuilder().setFull(space.isFull());
        databases
                .check()
                .forEach(state -> response.addDatabases(DatabaseState.newBuilder()
                        .setName(state.schema().name().toLowerCase(Locale.ROOT))
                        .setAnswers(state.reachable())
                        .setWhyNoPrimary(state.whyNoPrimary())
                        .setNeeded(state.required())));
        return response.build();
    }
}
