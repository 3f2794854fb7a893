package dev.anvil.metadata.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.testkit.TimingSensitive;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HotKeyIT {
    @Test
    @TimingSensitive("writers wait for their key for five seconds at most")
    void writersOfOneKeyLeaveConnectionsAndBatchesToOtherKeys() throws Exception {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId bucket = catalogue.bucket(Versioning.ENABLED);
            catalogue.put(bucket, "hot", 1);
            catalogue.delete(bucket, "hot");
            List<Thread> writers = new ArrayList<>();
            AtomicInteger succeeded = new AtomicInteger();

            long waitingStatements = catalogue.database.transaction(jdbc -> {
                jdbc.sql("select from lock_key(?, 'hot')")
                        .param(bucket.value())
                        .query()
                        .listOfRows();
                for (int i = 0; i < 2 * RegionalCatalogue.CONNECTIONS; i++) {
                    Runnable write =
                            i % 2 == 0 ? () -> catalogue.put(bucket, "hot", 1) : () -> catalogue.delete(bucket, "hot");
                    writers.add(Thread.ofPlatform().start(() -> {
                        write.run();
                        succeeded.incrementAndGet();
                    }));
                    if (i == 0) {
                        await().until(() -> waitingStatements(catalogue) == 1);
                    }
                }
                await("all writers wait for the key, and none for a batch")
                        .until(() -> writers.stream().allMatch(HotKeyIT::isAtTheKey));
                CompletableFuture<?> other = CompletableFuture.runAsync(() -> catalogue.put(bucket, "other", 1));
                await().until(other::isDone);
                assertThat(other).isCompleted();
                return waitingStatements(catalogue);
            });

            await().untilAsserted(() -> assertThat(succeeded).hasValue(writers.size()));
            assertThat(waitingStatements).isEqualTo(1);
        }
    }

    private static boolean isAtTheKey(Thread writer) {
        return Arrays.stream(writer.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("changeKey"));
    }

    private static long waitingStatements(RegionalCatalogue catalogue) {
        return catalogue.database.value(Long.class, """
                select count(*) from pg_locks
                where not granted and database = (select oid from pg_database where datname = current_database())""");
    }
}
