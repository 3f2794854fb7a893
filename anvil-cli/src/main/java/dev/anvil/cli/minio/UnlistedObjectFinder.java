package dev.anvil.cli.minio;

import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects that MinIO does not list, because the name of another object is a folder above them: {@code a/b}
 * beside {@code a}. Only its drives show them. MinIO answers requests that name them.
 */
final class UnlistedObjectFinder {
    private static final String METADATA = "xl.meta";

    /** What MinIO writes in the name of a folder instead of the slash at the end of a key. */
    private static final String SLASH = "__XLDIR__";

    private UnlistedObjectFinder() {}

    static List<String> find(Path drive, String bucket) throws IOException {
        Path root = drive.resolve(bucket);
        if (!Files.isDirectory(drive.resolve(".minio.sys"))) {
            throw new CommandFailure(drive + " is no drive of MinIO: it has no folder .minio.sys");
        }
        List<String> keys = new ArrayList<>();
        Deque<Path> objects = new ArrayDeque<>();
        if (!Files.isDirectory(root)) {
            // A drive gets the folder of a new bucket only with the next repair.
            return keys;
        }
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                if (Files.exists(folder.resolve(METADATA))) {
                    if (!objects.isEmpty()) {
                        keys.add(key(root.relativize(folder).toString()));
                    }
                    objects.push(folder);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) throws IOException {
                if (folder.equals(objects.peek())) {
                    objects.pop();
                }
                return skipDeleted(failure);
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                return skipDeleted(failure);
            }
        });
        return keys;
    }

    /** MinIO deletes folders while they are searched. */
    private static FileVisitResult skipDeleted(@Nullable IOException failure) throws IOException {
        if (failure != null && !(failure instanceof NoSuchFileException)) {
            throw failure;
        }
        return FileVisitResult.CONTINUE;
    }

    private static String key(String path) {
        return path.endsWith(SLASH) ? path.substring(0, path.length() - SLASH.length()) + "/" : path;
    }
}
