package dev.anvil.console.bucket;

import dev.anvil.console.page.Problem;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;

/**
 * A line of the page with the settings of a bucket.
 *
 * @param failed whether the summary describes a failure instead of the setting
 */
public record SettingRow(String path, String title, String icon, String summary, boolean failed) {
    private static final Logger LOG = LoggerFactory.getLogger(SettingRow.class);

    static final String HIDDEN = "You may not see this setting";

    /** @param summary calls a gateway */
    record Source(String path, String title, String icon, Supplier<String> summary) {
        private SettingRow load() {
            try {
                return new SettingRow(
                        path, title, icon, EmptyIfAccessDenied.get(summary).orElse(HIDDEN), false);
            } catch (RuntimeException failure) {
                Problem problem = Problem.of(failure);
                if (problem.status().equals(HttpStatus.INTERNAL_SERVER_ERROR)) {
                    LOG.error("Cannot summarize a setting: {}", path, failure);
                }
                return new SettingRow(path, title, icon, "Unknown. " + problem.title(), true);
            }
        }
    }

    /** Loads the rows of all sections at the same time. A failure affects only its row. */
    static Map<String, List<SettingRow>> load(Map<String, List<Source>> sections) {
        Map<String, List<CompletableFuture<SettingRow>>> started = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            sections.forEach((title, sources) -> started.put(
                    title,
                    sources.stream()
                            .map(source -> CompletableFuture.supplyAsync(source::load, threads))
                            .toList()));
        }
        Map<String, List<SettingRow>> loaded = new LinkedHashMap<>();
        started.forEach((title, rows) ->
                loaded.put(title, rows.stream().map(CompletableFuture::join).toList()));
        return loaded;
    }

    /** Returns whether the setting is known to have an effect. */
    public boolean isOn() {
        return !failed && !summary.equals(SettingSummaries.OFF) && !summary.equals(HIDDEN);
    }
}
