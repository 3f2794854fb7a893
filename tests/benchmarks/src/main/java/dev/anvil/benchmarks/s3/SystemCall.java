package dev.anvil.benchmarks.s3;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** The calls of Linux that Java does not offer. On 64-bit processors, each argument fits into a register. */
@SuppressWarnings("restricted")
enum SystemCall {
    open,
    close,
    read,
    write,
    writev,
    ioctl,
    mmap,
    munmap,
    mount,
    nice,
    posix_fadvise,
    unshare;

    static final int READ_ONLY = 0;
    static final int READ_WRITE = 2;

    private static final int MAX_ARGUMENTS = 6;
    private static final int INTERRUPTED = 4;
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.captureCallState("errno"))
            .asSpreader(long[].class, MAX_ARGUMENTS);

    @SuppressWarnings("ImmutableEnumChecker") // The address of a function does not change.
    private final MemorySegment function = Linker.nativeLinker().defaultLookup().findOrThrow(name());

    /** @param arguments numbers, native memory, or values that are passed as their text */
    long call(Object... arguments) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            long[] registers = new long[MAX_ARGUMENTS];
            for (int index = 0; index < arguments.length; index++) {
                registers[index] = switch (arguments[index]) {
                    case Number number -> number.longValue();
                    case MemorySegment memory -> memory.address();
                    case Object text -> arena.allocateFrom(text.toString()).address();
                };
            }
            MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
            do {
                long result = invoke(errno, registers);
                if ((int) result != -1) {
                    return result;
                }
            } while (errno.get(JAVA_INT, 0) == INTERRUPTED);
            throw new IOException(this + " " + arguments[0] + " has failed with errno " + errno.get(JAVA_INT, 0));
        }
    }

    private long invoke(MemorySegment errno, long[] registers) {
        try {
            return (long) CALL.invokeExact(function, errno, registers);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + this, e);
        }
    }
}
