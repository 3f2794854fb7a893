package dev.anvil.console.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.grpc.Status;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.s3.model.S3Exception;

class SettingRowTest {
    private static List<SettingRow> load(List<Supplier<String>> summaries) {
        List<SettingRow.Source> sources = summaries.stream()
                .map(summary -> new SettingRow.Source("path", "Title", "icon", summary))
                .toList();
        return Objects.requireNonNull(
                SettingRow.load(Map.of("Section", sources)).get("Section"));
    }

    private static Supplier<String> failing(RuntimeException failure) {
        return () -> {
            throw failure;
        };
    }

    @Test
    void failureAffectsOnlyItsRow() {
        List<SettingRow> rows = load(List.of(
                failing(SdkClientException.create("timeout")),
                () -> "2 rules",
                failing(S3Exception.builder().statusCode(503).build()),
                failing(Status.PERMISSION_DENIED.asRuntimeException())));

        assertThat(rows)
                .extracting(SettingRow::summary, SettingRow::failed, SettingRow::isOn)
                .containsExactly(
                        tuple("Unknown. The store does not answer", true, false),
                        tuple("2 rules", false, true),
                        tuple("Unknown. The store does not answer", true, false),
                        tuple(SettingRow.HIDDEN, false, false));
    }

    @Test
    void rowsAreLoadedAtTheSameTime() {
        AtomicInteger missing = new AtomicInteger(14);
        CompletableFuture<String> allStarted = new CompletableFuture<String>().orTimeout(30, TimeUnit.SECONDS);

        List<SettingRow> rows = load(Collections.nCopies(missing.get(), () -> {
            if (missing.decrementAndGet() == 0) {
                allStarted.complete("On");
            }
            return allStarted.join();
        }));

        assertThat(rows).extracting(SettingRow::summary).containsOnly("On");
    }
}
