package dev.anvil.erasure;

import java.util.Objects;

/** Checks arguments that would make a kernel, especially a native one, read or write outside of its buffers. */
final class StripeBoundsCheck {
    private StripeBoundsCheck() {}

    static void checkScheme(int dataUnits, int parityUnits) {
        if (dataUnits < 1 || parityUnits < 0 || dataUnits > ErasureCoder.MAX_UNITS - parityUnits) {
            throw new IllegalArgumentException("invalid scheme: " + dataUnits + "+" + parityUnits
                    + "; at least one data unit and at most " + ErasureCoder.MAX_UNITS + " units in all");
        }
    }

    static void checkEncode(ErasureCoder coder, UnitBuffer[] data, UnitBuffer[] parity, int length) {
        if (data.length != coder.dataUnits() || parity.length != coder.parityUnits()) {
            throw new IllegalArgumentException(data.length + "+" + parity.length + " units given to a coder of "
                    + coder.dataUnits() + "+" + coder.parityUnits());
        }
        checkLength(length);
        for (UnitBuffer unit : data) {
            checkUnit(unit, length);
        }
        for (UnitBuffer unit : parity) {
            checkUnit(unit, length);
            checkWritable(unit);
        }
    }

    static void checkReconstruct(ErasureCoder coder, UnitBuffer[] stripe, SlotSet present, SlotSet wanted, int length) {
        if (stripe.length != coder.units()) {
            throw new IllegalArgumentException(stripe.length + " units given to a coder of " + coder.units());
        }
        checkLength(length);
        SlotSet all = SlotSet.first(coder.units());
        if (!all.containsAll(present) || !all.containsAll(wanted)) {
            throw new IllegalArgumentException("positions beyond the stripe's " + coder.units() + " units");
        }
        if ((present.bits() & wanted.bits()) != 0) {
            throw new IllegalArgumentException("a unit cannot be both present and requested");
        }
        if (present.size() < coder.dataUnits()) {
            throw new IllegalArgumentException(
                    present.size() + " units are present, but " + coder.dataUnits() + " are needed to reconstruct");
        }
        for (int position : new SlotSet(present.bits() | wanted.bits()).positions()) {
            checkUnit(stripe[position], length);
            if (wanted.contains(position)) {
                checkWritable(stripe[position]);
            }
        }
    }

    private static void checkWritable(UnitBuffer target) {
        if (target.bytes().isReadOnly()) {
            throw new IllegalArgumentException("a unit that is computed must not be read-only");
        }
    }

    private static void checkLength(int length) {
        if (length < 0) {
            throw new IllegalArgumentException("negative length " + length);
        }
    }

    private static void checkUnit(UnitBuffer unit, int length) {
        Objects.requireNonNull(unit, "unit");
        Objects.checkFromIndexSize(0, length, unit.bytes().capacity());
    }
}
