package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.DatabaseState;
import dev.anvil.metadata.v1.DescribeCopiesRequest;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.status.CopiesProtoConverter;
import org.junit.jupiter.api.Test;

class CatalogueHealthIT {
    @Test
    void reportsBothDatabases() {
        var answer = CatalogueHealthGrpc.newBlockingStub(RunningService.shared().channel())
                .checkDatabases(CheckDatabasesRequest.getDefaultInstance());
        assertThat(answer.getDatabasesList())
                .containsExactlyInAnyOrder(state("global", false), state("regional", true));
    }

    @Test
    void describesOneServerWithBothDatabases() {
        CatalogueCopies copies = CopiesProtoConverter.copies(
                CatalogueHealthGrpc.newBlockingStub(RunningService.shared().channel())
                        .describeCopies(DescribeCopiesRequest.getDefaultInstance()));
        assertThat(copies.servers()).singleElement().satisfies(server -> {
            assertThat(server.databases()).containsExactly("regional", "global");
            assertThat(server.sizeBytes()).isPositive();
            assertThat(server.freeBytes()).isNull();
            assertThat(server.missingStandbys()).isOne();
        });
    }

    private static DatabaseState state(String name, boolean needed) {
        return DatabaseState.newBuilder()
                .setName(name)
                .setAnswers(true)
                .setNeeded(needed)
                .build();
    }
}
