package dev.anvil.standalone;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.stream.Stream;

/**
 * The counterpart of the script {@code standalone/quiet-incubator}, which filters the standard error while the JVM
 * starts. Later output must bypass the filter, so that it is in order, and complete when the process ends.
 */
final class IncubatorWarningFilter {
    private static final int STANDARD_ERROR = 2;
    private static final int UNFILTERED = 8;

    private IncubatorWarningFilter() {}

    /** Returns the script that has started this JVM, if any. It must also start a JVM with the same options. */
    static List<String> script() {
        return Stream.ofNullable(System.getProperty("anvil.quiet-incubator")).toList();
    }

    @SuppressWarnings("restricted")
    static void remove() {
        if (script().isEmpty()) {
            return;
        }
        Linker linker = Linker.nativeLinker();
        try {
            // If the call fails, the output continues to pass through the filter.
            int _ = (int) linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("dup2"),
                            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT))
                    .invokeExact(UNFILTERED, STANDARD_ERROR);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot restore the standard error", e);
        }
    }
}
