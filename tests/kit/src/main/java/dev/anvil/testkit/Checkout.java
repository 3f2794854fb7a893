package dev.anvil.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    /** Returns the texts of the product's source files with this ending. */
    public static List<String> productSources(String ending) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> modules = Stream.concat(Files.list(root()), Files.list(root().resolve("libs")))) {
            for (Path main : modules.map(module -> module.resolve("src/main"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(main)) {
                    for (Path file : files.filter(path -> path.toString().endsWith(ending))
                            .toList()) {
                        texts.add(Files.readString(file));
                    }
                }
            }
        }
        return texts;
    }
}
