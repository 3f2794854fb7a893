package dev.anvil.benchmarks.s3;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Percentiles of response times. The samples of all rounds are pooled, because percentiles cannot be averaged. */
final class LatencyTable {
    /** A percentile is marked as an estimate unless this many requests lie above it. */
    private static final int RELIABLE_TAIL = 10;

    private final List<String> stores;
    private final Map<String, Map<String, Histogram>> samples = new LinkedHashMap<>();

    LatencyTable(List<String> stores) {
        this.stores = List.copyOf(stores);
    }

    void add(String row, String store, Histogram micros) {
        samples.computeIfAbsent(row, _ -> new HashMap<>())
                .computeIfAbsent(store, _ -> new Histogram(3))
                .add(micros);
    }

    String markdown() {
        if (samples.isEmpty()) {
            return "";
        }
        List<List<String>> rows = new ArrayList<>();
        samples.forEach((row, byStore) ->
                rows.add(Stream.concat(Stream.of(row), stores.stream().map(store -> cell(byStore.get(store))))
                        .toList()));
        return ResultTable.markdown("Milliseconds: p50 / p99 / p99.9", stores, rows)
                + "A value with `~` is an estimate, because fewer than " + RELIABLE_TAIL + " requests were slower."
                + " A dash means that there were too few requests.\n\n";
    }

    private static String cell(@Nullable Histogram micros) {
        return micros == null
                ? "-"
                : percentile(micros, 2) + " / " + percentile(micros, 100) + " / " + percentile(micros, 1_000);
    }

    /** Returns the time that one in so many requests exceeds. */
    private static String percentile(Histogram micros, int oneIn) {
        long slower = micros.getTotalCount() / oneIn;
        if (slower == 0) {
            return "-";
        }
        return (slower < RELIABLE_TAIL ? "~" : "")
                + ResultTable.number(micros.getValueAtPercentile(100 - 100.0 / oneIn) / 1e3);
    }
}
