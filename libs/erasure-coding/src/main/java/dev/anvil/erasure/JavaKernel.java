package dev.anvil.erasure;

/**
 * The matrix product in Java. {@link VectorLoops} computes whole vectors, and {@link Matrix#multiplyBytes} the rest,
 * which is everything in a JVM that cannot use the Vector API.
 */
record JavaKernel(boolean usesVectors) implements CodingKernel {
    static JavaKernel forThisJvm() {
        // Without the C2 compiler each vector is an object on the heap, which makes the Vector API unusably slow.
        String jvm = System.getProperty("java.vm.info", "");
        boolean hasC2 = !jvm.contains("emulated-client") && !jvm.contains("interpreted");
        return new JavaKernel(
                hasC2 && ModuleLayer.boot().findModule("jdk.incubator.vector").isPresent());
    }

    @Override
    public String name() {
        return usesVectors ? "vector-" + VectorLoops.bits() : "bytes";
    }

    /** The loops over vectors run a thousand times slower until C2 has compiled them. */
    @Override
    public int warmUpRounds() {
        return usesVectors ? 400 : 1;
    }

    @Override
    public Product prepare(Matrix coefficients) {
        return usesVectors
                ? VectorLoops.prepare(coefficients)
                : (sources, targets, length) -> coefficients.multiplyBytes(sources, targets, 0, length);
    }
}
