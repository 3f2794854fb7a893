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

/** Calls Linux's {@code fallocate(2)} and {@code posix_fadvise(2)}, for which Java has no methods. */
public final class NativeFiles {
    private static final int O_RDONLY = 0;
    private static final int O_WRONLY = 1;
    private static final int POSIX_FADV_WILLNEED = 3;

    /** Linux shortens a longer advice to a limit of the device, which by default is at least this. */
    private static final long ADVICE_BYTES = 128 << 10;

    private static final Optional<NativeFiles> INSTANCE = load();

    private final MethodHandle open = function("open", ADDRESS, JAVA_INT);
    private final MethodHandle fallocate = function("fallocate", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG);
    private final MethodHandle fadvise = function("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private final MethodHandle close = function("close", JAVA_INT);

    private interface DescriptorCall {
        int run(int descriptor) throws Throwable;
    }

    private NativeFiles() {}

    /**
     * Extends an existing file to this size. Returns false and leaves the file as it is if there is not enough space,
     * or if the file system or the JVM does not support this.
     */
    public static boolean allocate(Path file, long bytes) {
        return INSTANCE.map(files -> files.call(
                        file, O_WRONLY, descriptor -> (int) files.fallocate.invokeExact(descriptor, 0, 0L, bytes)))
                .orElse(false);
    }

    /** Starts to read these bytes into the page cache, if possible. Errors are left to the reads that follow. */
    public static void prefetch(Path file, long from, long upTo) {
        INSTANCE.ifPresent(files -> files.call(file, O_RDONLY, descriptor -> {
            int error = 0;
            for (long at = from, end; at < upTo && error == 0; at = end) {
                end = Math.min(upTo, at - at % ADVICE_BYTES + ADVICE_BYTES);
                error = (int) files.fadvise.invokeExact(descriptor, at, end - at, POSIX_FADV_WILLNEED);
            }
            return error;
        }));
    }

    private static Optional<NativeFiles> load() {
        try {
            return Optional.of(new NativeFiles());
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

    private boolean call(Path file, int mode, DescriptorCall call) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) open.invokeExact(arena.allocateFrom(file.toString()), mode);
            if (descriptor < 0) {
                return false;
            }
            int result = call.run(descriptor);
            int _ = (int) close.invokeExact(descriptor);
            return result == 0;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("a native function cannot throw checked exceptions", e);
        }
    }
}
