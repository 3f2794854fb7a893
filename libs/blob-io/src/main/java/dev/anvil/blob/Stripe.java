package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoder;
import dev.anvil.erasure.SlotSet;
import dev.anvil.erasure.UnitBuffer;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The units of one stripe that were read, by position. The reader owns the memory until it requests the next stripe.
 */
final class Stripe {
    private final int number;
    private final SlotSet present;
    private final int unitLength;
    private final IntFunction<byte[]> memory;
    private final @Nullable ByteBuffer[] bytes;

    /** @param memory provides arrays of at least the given length, which are valid as long as the stripe */
    Stripe(int number, int slots, SlotSet present, int unitLength, IntFunction<byte[]> memory) {
        this.number = number;
        this.present = present;
        this.unitLength = unitLength;
        this.memory = memory;
        this.bytes = new ByteBuffer[slots];
    }

    int number() {
        return number;
    }

    /** Returns the positions whose units came from drives. */
    SlotSet present() {
        return present;
    }

    int unitLength() {
        return unitLength;
    }

    void put(int slot, ByteBuffer unit) {
        bytes[slot] = unit;
    }

    /** Returns a view of a unit that was read or reconstructed. */
    ByteBuffer bytes(int slot) {
        ByteBuffer unit = bytes[slot];
        if (unit == null) {
            throw new IllegalStateException("the unit of slot " + slot + " was neither read nor reconstructed");
        }
        return unit.duplicate();
    }

    /** Returns the unit as an array for the erasure coder, without copying if it is stored in one. */
    UnitBuffer unit(int slot) {
        ByteBuffer unit = bytes(slot);
        if (unit.hasArray()) {
            return new UnitBuffer(unit.array(), unit.arrayOffset() + unit.position());
        }
        byte[] copy = memory.apply(unitLength);
        unit.get(copy, 0, unitLength);
        bytes[slot] = ByteBuffer.wrap(copy, 0, unitLength);
        return UnitBuffer.of(copy);
    }

    /** Reconstructs missing units from those that were read. */
    void reconstruct(ErasureCoder coder, SlotSet missing) {
        UnitBuffer[] units = new UnitBuffer[bytes.length];
        for (int slot : present.positions()) {
            units[slot] = unit(slot);
        }
        for (int slot : missing.positions()) {
            byte[] array = memory.apply(unitLength);
            units[slot] = UnitBuffer.of(array);
            bytes[slot] = ByteBuffer.wrap(array, 0, unitLength);
        }
        coder.reconstruct(units, present, missing, unitLength);
    }
}
