package dev.anvil.cli.connection;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

/** The folder in which commands keep what they need to resume their work with a server. */
public record CacheFolder(Path path) {
    public static CacheFolder of(Map<String, String> environment, String name) {
        String cache = environment.get("XDG_CACHE_HOME");
        Path root = cache != null && !cache.isBlank()
                ? Path.of(cache)
                : Path.of(environment.getOrDefault("HOME", "."), ".cache");
        return new CacheFolder(root.resolve("anvil").resolve(name));
    }

    /** Returns the file for the work that this text identifies. */
    public Path file(String identity, String extension) {
        return path.resolve(UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + extension);
    }
}
