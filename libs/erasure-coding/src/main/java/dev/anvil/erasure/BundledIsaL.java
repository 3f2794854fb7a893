package dev.anvil.erasure;

import dev.anvil.nativecode.BundledNativeLibraries;
import java.util.List;
import java.util.Optional;

/** A token that exists only if ISA-L and its JNI bridge are loaded. */
final class BundledIsaL {
    private static final BundledNativeLibraries LIBRARY = BundledNativeLibraries.load(
            BundledIsaL.class,
            List.of("libisal.so.2", "libanvilerasure.so"),
            "ISA-L",
            "build with libisal-dev and gcc installed to include it");

    private BundledIsaL() {}

    static Optional<BundledIsaL> load() {
        return LIBRARY.isLoaded() ? Optional.of(new BundledIsaL()) : Optional.empty();
    }

    @Override
    public String toString() {
        return "this ISA-L";
    }
}
