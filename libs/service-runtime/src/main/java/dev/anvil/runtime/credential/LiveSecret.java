package dev.anvil.runtime.credential;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A secret that can be rotated while the process runs. Its first value signs or encrypts, and all of its values are
 * accepted. Thread-safe.
 */
public final class LiveSecret {
    private final List<Consumer<List<String>>> watchers = new ArrayList<>();
    private List<String> values;

    public LiveSecret(List<String> values) {
        this.values = List.copyOf(values);
    }

    /** Splits a setting with values that are separated by commas. */
    public static List<String> split(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** Returns when all users of the secret have the new values. */
    public synchronized void set(List<String> newValues) {
        if (!values.equals(newValues)) {
            values = List.copyOf(newValues);
            watchers.forEach(watcher -> watcher.accept(values));
        }
    }

    /** Calls the watcher now, and after each change. */
    public synchronized void watch(Consumer<List<String>> watcher) {
        watcher.accept(values);
        watchers.add(watcher);
    }

    /** Returns a key for each value. The supplier returns the same list until the next change, without a lock. */
    public <T> Supplier<List<T>> keys(Function<String, T> derivation) {
        AtomicReference<List<T>> keys = new AtomicReference<>(List.of());
        watch(all -> keys.set(all.stream().map(derivation).toList()));
        return () -> Objects.requireNonNull(keys.get());
    }

    @Override
    public String toString() {
        return "LiveSecret[hidden]";
    }
}
