package dev.anvil.erasure;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The erasure coding implementation of this process, chosen once at start. */
public final class ErasureCoderFactory {
    private static final Logger LOG = LoggerFactory.getLogger(ErasureCoderFactory.class);
    private static final String MISSING_ISA_L =
            "no working ISA-L is installed (install the package libisal2 or isa-l for faster coding)";
    private static final int WARM_UP_LENGTH = 64 * 1024;
    private static final long WARM_UP_LIMIT_NANOS = 3_000_000_000L;
    /** Long enough for several blocks of a kernel and for a remainder. */
    private static final int CHECK_LENGTH = 20_011;

    private record UnitCounts(int dataUnits, int parityUnits) {}

    private final CodingKernel kernel;
    private final String explanation;
    private final Map<UnitCounts, ErasureCoder> coders = new ConcurrentHashMap<>();

    ErasureCoderFactory(CodingKernel kernel, String explanation) {
        this.kernel = kernel;
        this.explanation = explanation;
    }

    /**
     * @throws IllegalStateException if the setting demands an implementation that does not work here; the message says
     * why
     */
    public static ErasureCoderFactory choose(CodingKernelType choice) {
        return switch (choice) {
            case AUTO -> automatic();
            case ISA_L ->
                isaL().map(kernel -> new ErasureCoderFactory(kernel, "selected in the settings"))
                        .orElseThrow(() -> new IllegalStateException("the coder ISA_L was selected, but "
                                + MISSING_ISA_L + "; or set the coder to AUTO, VECTOR or WORDS"));
            case VECTOR -> {
                try {
                    yield new ErasureCoderFactory(new VectorKernel(), "selected in the settings");
                } catch (LinkageError e) {
                    throw new IllegalStateException(
                            "the coder VECTOR was selected, but the Vector API is not available:"
                                    + " start Java with --add-modules jdk.incubator.vector, or set it to AUTO or WORDS",
                            e);
                }
            }
            case WORDS, TABLE -> new ErasureCoderFactory(new PlainJavaKernel(), "selected in the settings");
        };
    }

    private static ErasureCoderFactory automatic() {
        Optional<CodingKernel> isaL = isaL();
        if (isaL.isPresent()) {
            return new ErasureCoderFactory(isaL.get(), "the fastest");
        }
        if (!hasC2Compiler()) {
            return new ErasureCoderFactory(
                    new PlainJavaKernel(), MISSING_ISA_L + "; the Vector API requires the C2 compiler of the JVM");
        }
        try {
            return new ErasureCoderFactory(new VectorKernel(), MISSING_ISA_L);
        } catch (LinkageError _) {
            return new ErasureCoderFactory(
                    new PlainJavaKernel(),
                    MISSING_ISA_L + "; the Vector API requires --add-modules jdk.incubator.vector");
        }
    }

    /** ISA-L from this build, which the JNI bridge uses at full speed, or else as the operating system installed it. */
    private static Optional<CodingKernel> isaL() {
        Optional<CodingKernel> bundled =
                BundledIsaL.load().<CodingKernel>map(NativeKernel::new).filter(ErasureCoderFactory::isCorrect);
        return bundled.isPresent()
                ? bundled
                : InstalledIsaLKernel.load().<CodingKernel>map(kernel -> kernel).filter(ErasureCoderFactory::isCorrect);
    }

    /**
     * Compares the parity of one stripe with that of plain Java. Wrong parity would otherwise remain unnoticed until
     * data has to be reconstructed from it.
     */
    static boolean isCorrect(CodingKernel kernel) {
        boolean correct = Arrays.deepEquals(parityOfCheckStripe(kernel), parityOfCheckStripe(new PlainJavaKernel()));
        if (!correct) {
            LOG.warn("Coder {} is not used, because it computes wrong parity on this machine", kernel.name());
        }
        return correct;
    }

    private static byte[][] parityOfCheckStripe(CodingKernel kernel) {
        ErasureCoder coder = new ReedSolomonCoder(kernel, 8, 4);
        byte[][] data = new byte[coder.dataUnits()][CHECK_LENGTH];
        byte[][] parity = new byte[coder.parityUnits()][CHECK_LENGTH];
        Random random = new Random(1);
        for (byte[] unit : data) {
            random.nextBytes(unit);
        }
        coder.encode(units(data), units(parity), CHECK_LENGTH);
        return parity;
    }

    private static UnitBuffer[] units(byte[][] arrays) {
        return Arrays.stream(arrays).map(UnitBuffer::of).toArray(UnitBuffer[]::new);
    }

    /** Without the C2 compiler each vector is an object on the heap, which makes the Vector API unusably slow. */
    private static boolean hasC2Compiler() {
        String jvm = System.getProperty("java.vm.info", "");
        return !jvm.contains("emulated-client") && !jvm.contains("interpreted");
    }

    /** The name in logs, status and metrics, such as {@code isa-l}, {@code vector-512} or {@code words}. */
    public String name() {
        return kernel.name();
    }

    /** Explains the choice, as a clause for the log. */
    public String explanation() {
        return explanation;
    }

    public ErasureCoder coder(int dataUnits, int parityUnits) {
        StripeBoundsCheck.checkScheme(dataUnits, parityUnits);
        return coders.computeIfAbsent(
                new UnitCounts(dataUnits, parityUnits),
                units -> units.dataUnits() == 1
                        ? new PlainCopyCoder(units.parityUnits())
                        : new ReedSolomonCoder(kernel, units.dataUnits(), units.parityUnits()));
    }

    /**
     * Runs the loops until they are compiled, so that the first request is not slow. Call it before the service reports
     * ready.
     */
    public void warmUp(int dataUnits, int parityUnits) {
        ErasureCoder coder = coder(dataUnits, parityUnits);
        UnitBuffer[] stripe = new UnitBuffer[coder.units()];
        for (int i = 0; i < stripe.length; i++) {
            stripe[i] = UnitBuffer.of(new byte[WARM_UP_LENGTH]);
        }
        UnitBuffer[] data = Arrays.copyOfRange(stripe, 0, dataUnits);
        UnitBuffer[] parity = Arrays.copyOfRange(stripe, dataUnits, stripe.length);
        UnitPositionSet lost = UnitPositionSet.first(Math.min(parityUnits, dataUnits));
        UnitPositionSet present = UnitPositionSet.first(stripe.length).minus(lost);
        long start = System.nanoTime();
        for (int round = 0; round < kernel.warmUpRounds(); round++) {
            coder.encode(data, parity, WARM_UP_LENGTH);
            coder.reconstruct(stripe, present, lost, WARM_UP_LENGTH);
            if (System.nanoTime() - start > WARM_UP_LIMIT_NANOS) {
                return;
            }
        }
    }
}
