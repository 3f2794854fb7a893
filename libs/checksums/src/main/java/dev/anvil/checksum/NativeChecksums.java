package dev.anvil.checksum;

import dev.anvil.nativecode.BundledNativeLibraries;
import java.util.List;

/** JNI bindings of the native checksums. The callers in this package check the arguments. */
final class NativeChecksums {
    private static final BundledNativeLibraries LIBRARY = BundledNativeLibraries.load(
            NativeChecksums.class,
            List.of("libanvilchecksums.so"),
            "native checksums",
            "build with gcc installed to include them");

    /** Whether the native methods below may be called. */
    static final boolean AVAILABLE = LIBRARY.isLoaded() && isFast();

    private NativeChecksums() {}

    /** Explains why the native methods cannot be used, as a clause. */
    static String reason() {
        return LIBRARY.isLoaded() ? "the processor does not support PCLMULQDQ or AVX2" : LIBRARY.reason();
    }

    private static native boolean isFast();

    static native long crc64(long crc, byte[] bytes, int offset, int length);

    /** Adds blocks of 64 bytes of one message to its state. */
    static native void md5(int[] state, byte[] bytes, int offset, int blocks);

    /**
     * Adds the same number of blocks of each of {@code count} messages to their states.
     *
     * @param states word 0 of all lanes, then word 1 of all lanes, and so on
     */
    static native void md5Lanes(int[] states, byte[][] messages, int[] offsets, int count, int blocks);
}
