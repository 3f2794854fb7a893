package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoder;
import dev.anvil.erasure.SlotSet;
import dev.anvil.erasure.UnitBuffer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The units of one stripe that were read, by position. The reader owns the memory until it requests the next stripe.
 */
final class Stripe {
    interface Memory {
        /** Returns a buffer that is valid as long as the stripe, and that has an array unless it is for a socket. */
        ByteBuffer lease(int length, boolean forSocket);
    }

    private final int number;
    private final SlotSet present;
    private final int unitLength;
    private final Memory memory;
    private final @Nullable ByteBuffer[] bytes;

    Stripe(int number, int slots, SlotSet present, int unitLength, Memory memory) {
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

    /** Returns the unit in an array, without copying if it is stored in one. */
    UnitBuffer unit(int slot) {
        ByteBuffer unit = bytes(slot);
        if (!unit.hasArray()) {
            bytes[slot] = memory.lease(unitLength, false).put(0, unit, unit.position(), unitLength);
        }
        return new UnitBuffer(bytes(slot));
    }

    /** Reconstructs missing units from those that were read. */
    void reconstruct(ErasureCoder coder, SlotSet missing) {
        UnitBuffer[] units = new UnitBuffer[bytes.length];
        for (int slot : present.positions()) {
            units[slot] = bytes(slot).isDirect() ? new UnitBuffer(bytes(slot)) : unit(slot);
        }
        for (int slot : missing.positions()) {
            bytes[slot] = memory.lease(unitLength, true);
            units[slot] = new UnitBuffer(bytes(slot));
        }
        coder.reconstruct(units, present, missing, unitLength);
    }
}
