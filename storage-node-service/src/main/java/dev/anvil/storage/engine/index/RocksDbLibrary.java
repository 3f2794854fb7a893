package dev.anvil.storage.engine.index;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.Env;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/** Loads the native library of RocksDB, which the launchers and the images provide in {@code java.library.path}. */
public final class RocksDbLibrary {
    private static final String NAME = "rocksdb";

    private static boolean loaded;

    private RocksDbLibrary() {}

    /** Must be called before any other use of RocksDB. Further calls do nothing. */
    public static synchronized void load() {
        if (loaded) {
            return;
        }
        try {
            System.loadLibrary(Environment.getJniLibraryName(NAME));
        } catch (UnsatisfiedLinkError notInstalled) {
            loadFromJar(notInstalled);
        }
        RocksDB.loadLibrary();
        skipDestructorsAtExit();
        loaded = true;
    }

    /** RocksDB would delete its copy only at a normal exit. Linux keeps a mapped file, so it is deleted at once. */
    private static void loadFromJar(UnsatisfiedLinkError notInstalled) {
        String file = Environment.getJniLibraryFileName(NAME);
        if (RocksDB.class.getResource("/" + file) == null) {
            throw notInstalled;
        }
        try {
            Path folder = Files.createTempDirectory("anvil-native-");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
            } finally {
                Files.deleteIfExists(folder.resolve(file));
                Files.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack " + file, e);
        }
    }

    /**
     * A static destructor of RocksDB waits for its threads, so a flush to a hung disk would block every exit, even
     * {@link Runtime#halt}. The C library calls its exit handlers in reverse order, after the shutdown hooks of Java.
     * With {@code _exit} as a later handler, the process ends before that destructor, and keeps its exit code.
     */
    private static void skipDestructorsAtExit() {
        // The first use registers the destructor.
        var _ = Env.getDefault();
        Linker linker = Linker.nativeLinker();
        SymbolLookup libc = linker.defaultLookup();
        MethodHandle onExit =
                linker.downcallHandle(libc.findOrThrow("on_exit"), FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));
        int result;
        try {
            result = (int) onExit.invokeExact(libc.findOrThrow("_exit"), MemorySegment.NULL);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call on_exit", e);
        }
        if (result != 0) {
            throw new IllegalStateException("on_exit has returned " + result);
        }
    }
}
