package dev.anvil.nativecode;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Allocates the space of a file in advance with Linux's {@code fallocate(2)}, for which Java has no method. */
public final class FileAllocator {
    private static final int O_WRONLY = 1;

    private static final Optional<FileAllocator> INSTANCE = load();

    private final MethodHandle open;
    private final MethodHandle fallocate;
    private final MethodHandle close;

    private FileAllocator(MethodHandle open, MethodHandle fallocate, MethodHandle close) {
        this.open = open;
        this.fallocate = fallocate;
        this.close = close;
    }

    /**
     * Extends an existing file to this size. Returns false and leaves the file as it is if there is not enough space,
     * or if the file system or the JVM does not support this.
     */
    public static boolean allocate(Path file, long bytes) {
        return INSTANCE.map(allocator -> allocator.run(file, bytes)).orElse(false);
    }

    private static Optional<FileAllocator> load() {
        try {
            return Optional.of(new FileAllocator(
                    function("open", ADDRESS, JAVA_INT),
                    function("fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG),
                    function("close", JAVA_INT)));
        } catch (IllegalArgumentException | NoSuchElementException | UnsupportedOperationException _) {
            // Another C library, or a JVM that cannot call native functions.
            return Optional.empty();
        }
    }

    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
    }

    private boolean run(Path file, long bytes) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) open.invokeExact(arena.allocateFrom(file.toString()), O_WRONLY);
            if (descriptor < 0) {
                return false;
            }
            int result = (int) fallocate.invokeExact(descriptor, 0, 0L, bytes);
            int _ = (int) close.invokeExact(descriptor);
            return result == 0;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a native function cannot throw checked exceptions", e);
        }
    }
}
