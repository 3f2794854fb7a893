package dev.anvil.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The checkout of Anvil in which the tests run. */
public final class Checkout {
    private Checkout() {}

    public static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        return Stream.iterate(folder, Objects::nonNull, Path::getParent)
                .filter(at -> Files.isExecutable(at.resolve("anvil")) && Files.isDirectory(at.resolve("shared-proto")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("not inside a checkout of Anvil: " + folder));
    }

    /** Returns the path of the script {@code anvil}. */
    public static String anvil() {
        return root().resolve("anvil").toString();
    }
}
