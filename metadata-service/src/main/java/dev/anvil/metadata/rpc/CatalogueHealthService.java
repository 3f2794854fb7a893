package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.admin.v1.CopiesDescription;
import dev.anvil.metadata.database.CatalogueCopiesReader;
import dev.anvil.metadata.database.DatabaseHealth;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.v1.CatalogueHealthGrpc.CatalogueHealthImplBase;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.CheckDatabasesResponse;
import dev.anvil.metadata.v1.DescribeCopiesRequest;
import dev.anvil.status.CopiesProtoConverter;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
final class CatalogueHealthService extends CatalogueHealthImplBase {
    private final DatabaseHealth databases;
    private final DatabaseSpaceGuard space;
    private final CatalogueCopiesReader copies;

    CatalogueHealthService(DatabaseHealth databases, DatabaseSpaceGuard space, CatalogueCopiesReader copies) {
        this.databases = databases;
        this.space = space;
        this.copies = copies;
    }

    @Override
    public void describeCopies(DescribeCopiesRequest request, StreamObserver<CopiesDescription> observer) {
        respond(observer, () -> CopiesProtoConverter.message(copies.read()));
    }

    @Override
    public void checkDatabases(CheckDatabasesRequest request, StreamObserver<CheckDatabasesResponse> observer) {
        respond(
                observer,
                () -> CheckDatabasesResponse.newBuilder()
                        .setFull(space.isFull())
                        .addAllDatabases(databases.check())
                        .build());
    }
}
