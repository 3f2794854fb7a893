package dev.anvil.runtime.credential;

import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;

/**
 * The secrets that {@code anvil rotate} changes. Only {@code anvil up} has this bean; a service in a process of its own
 * reads its secrets once, from its settings.
 *
 * @param tokens {@code JWT_SECRET}
 */
public record LiveSecrets(LiveSecret cluster, LiveSecret tokens, LiveSecret encryption) {
    /** Calls the watcher with all encryption keys, now and after each change. */
    public void watchEncryptionKeys(Consumer<List<byte[]>> watcher) {
        encryption.watch(keys ->
                watcher.accept(keys.stream().map(HexFormat.of()::parseHex).toList()));
    }

    /** Returns the keys of a live secret if there is one, and otherwise those from the settings. */
    public static <T> Supplier<List<T>> keys(
            ObjectProvider<LiveSecrets> secrets,
            Function<LiveSecrets, LiveSecret> choice,
            Function<String, T> derivation,
            List<T> configured) {
        LiveSecrets live = secrets.getIfAvailable();
        return live == null ? () -> configured : choice.apply(live).keys(derivation);
    }
}
