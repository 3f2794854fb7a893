package dev.anvil.architecture;

import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/** The Java files of all modules, with those of the tests. */
final class Sources {
    private static final List<Path> ALL = find(Checkout.root());

    private Sources() {}

    static List<Path> all() {
        return ALL;
    }

    private static List<Path> find(Path root) {
        List<Path> found = new ArrayList<>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                /** Files appear and disappear in these folders while other modules are tested. */
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    String name = root.relativize(folder).toString();
                    return !name.contains("/src/") && name.matches("(.*/)?(target|\\.git|anvil-data)")
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (root.relativize(file).toString().matches(".*/src/(main|test)/java/.*\\.java")) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (found.isEmpty()) {
            throw new IllegalStateException("no sources under " + root);
        }
        return List.copyOf(found);
    }
}
