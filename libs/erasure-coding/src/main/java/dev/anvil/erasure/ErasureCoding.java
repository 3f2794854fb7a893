package dev.anvil.erasure;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The erasure coding implementation of this process, chosen once at start. */
public final class ErasureCoding {
    private static final Logger LOG = LoggerFactory.getLogger(ErasureCoding.class);
    /** Long enough for several blocks of a kernel and for a remainder. */
    private static final int CHECK_LENGTH = 20_011;

    private record UnitCounts(int dataUnits, int parityUnits) {}

    private final CodingKernel kernel;
    private final String explanation;
    private final Map<UnitCounts, ErasureCoder> coders = new ConcurrentHashMap<>();

    ErasureCoding(CodingKernel kernel, String explanation) {
        this.kernel = kernel;
        this.explanation = explanation;
    }

    /**
     * @throws IllegalStateException if the setting demands an implementation that does not work here; the message says
     * why
     */
    public static ErasureCoding choose(CodingKernelType choice) {
        if (choice == CodingKernelType.JAVA) {
            return inJava("selected in the settings");
        }
        Optional<CodingKernel> isaL = NativeKernel.load();
        if (isaL.isPresent() && isCorrect(isaL.get())) {
            return new ErasureCoding(isaL.get(), "the fastest");
        }
        String problem = isaL.isPresent() ? "ISA-L computes wrong parity" : NativeKernel.LIBRARIES.reason();
        if (choice == CodingKernelType.ISA_L) {
            throw new IllegalStateException("give AUTO or JAVA, because " + problem);
        }
        return inJava(problem);
    }

    private static ErasureCoding inJava(String reason) {
        return new ErasureCoding(new JavaKernel(), reason);
    }

    /**
     * Compares the parity of one stripe with that of plain Java. Wrong parity would otherwise remain unnoticed until
     * data has to be reconstructed from it.
     */
    static boolean isCorrect(CodingKernel kernel) {
        boolean correct = Arrays.deepEquals(parityOfCheckStripe(kernel), parityOfCheckStripe(new JavaKernel()));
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

    /** The name in logs, status and metrics: {@code isa-l} or {@code java}. */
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
}
