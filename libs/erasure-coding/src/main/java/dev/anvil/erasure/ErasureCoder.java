package dev.anvil.erasure;

/**
 * Encodes and reconstructs one stripe of {@code dataUnits + parityUnits} units of equal length. Positions count data
 * units first, then parity units. Thread-safe; obtained from {@link ErasureCoding#coder}.
 */
public sealed interface ErasureCoder permits PlainCopyCoder, ReedSolomonCoder {
    /** The maximum number of units in a stripe. Sets of positions are the bits of an {@code int}. */
    int MAX_UNITS = 32;

    int dataUnits();

    int parityUnits();

    /** Computes {@code parity} from {@code data}. */
    void encode(UnitBuffer[] data, UnitBuffer[] parity, int length);

    /**
     * Computes the {@code wanted} units of {@code stripe} from any {@code dataUnits} of the {@code present} ones. Units
     * that are neither wanted nor present may be null.
     *
     * @throws IllegalArgumentException if fewer than {@code dataUnits} units are present
     */
    void reconstruct(UnitBuffer[] stripe, SlotSet present, SlotSet wanted, int length);

    default int units() {
        return dataUnits() + parityUnits();
    }
}
