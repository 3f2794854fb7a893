package dev.anvil.erasure;

import dev.anvil.nativecode.BundledNativeLibraries;
import java.util.List;
import java.util.Optional;

/** ISA-L through JNI. Heap arrays are pinned, not copied. */
final class NativeKernel implements CodingKernel {
    /** The size to which ISA-L expands one coefficient. */
    private static final int TABLE_BYTES = 32;

    /** The offset of a unit that begins at the address of a direct buffer. */
    private static final int DIRECT = -1;

    static final BundledNativeLibraries LIBRARIES = BundledNativeLibraries.load(
            NativeKernel.class,
            List.of("libisal.so.2", "libanvilerasure.so"),
            "ISA-L",
            "build with libisal-dev and gcc installed to include it");

    private NativeKernel() {}

    static Optional<CodingKernel> load() {
        return LIBRARIES.isLoaded() ? Optional.of(new NativeKernel()) : Optional.empty();
    }

    @Override
    public String name() {
        return "isa-l";
    }

    @Override
    public Product prepare(Matrix coefficients) {
        byte[] tables = new byte[coefficients.rows() * coefficients.columns() * TABLE_BYTES];
        initTables(coefficients.columns(), coefficients.rows(), coefficients.toBytes(), tables);
        return new NativeProduct(tables);
    }

    private record NativeProduct(byte[] tables) implements Product {
        @Override
        public void apply(UnitBuffer[] sources, UnitBuffer[] targets, int length) {
            int count = sources.length + targets.length;
            Object[] memory = new Object[count];
            int[] offsets = new int[count];
            for (int i = 0; i < count; i++) {
                UnitBuffer unit = i < sources.length ? sources[i] : targets[i - sources.length];
                memory[i] = unit.bytes().isDirect() ? unit.bytes() : unit.array();
                offsets[i] = unit.bytes().isDirect() ? DIRECT : unit.offset();
            }
            multiply(length, sources.length, targets.length, tables, memory, offsets);
        }
    }

    private static native void initTables(int sources, int targets, byte[] coefficients, byte[] tables);

    /** {@code memory} contains the sources, then the targets, each as an array or a direct buffer. */
    private static native void multiply(
            int length, int sources, int targets, byte[] tables, Object[] memory, int[] offsets);
}
