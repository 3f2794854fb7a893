package dev.anvil.nativecode;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.stream.Stream;

/**
 * The JDK and RocksDB report errors such as a full disk only by the text of the C library, which is translated into the
 * language of the user.
 */
public final class SystemMessages {
    private static final int LC_MESSAGES = 5;

    private SystemMessages() {}

    /** Switches these texts to English for the whole process. Character sets and formats stay as they are. */
    public static void useEnglish() {
        // Linking the function would prolong every start.
        if (Stream.of("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
                .map(System::getenv)
                .allMatch(value -> value == null || value.matches("(C|en_US)(\\..*)?"))) {
            return;
        }
        Linker linker = Linker.nativeLinker();
        MethodHandle setLocale = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("setlocale"), FunctionDescriptor.ofVoid(JAVA_INT, ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            setLocale.invokeExact(LC_MESSAGES, arena.allocateFrom("C"));
        } catch (Throwable e) {
            throw new IllegalStateException("cannot set the language of the C library", e);
        }
    }
}
