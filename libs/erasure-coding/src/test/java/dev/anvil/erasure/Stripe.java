package dev.anvil.erasure;

import java.util.Arrays;
import java.util.Random;

/** A stripe whose units are at unaligned positions in larger arrays, so that writes outside the units are detected. */
final class Stripe {
    private static final byte FENCE = (byte) 0xa5;

    final UnitBuffer[] units;
    final int length;

    Stripe(int count, int length, Random random) {
        this.length = length;
        this.units = new UnitBuffer[count];
        for (int i = 0; i < count; i++) {
            int offset = random.nextInt(70);
            byte[] array = new byte[offset + length + random.nextInt(70)];
            Arrays.fill(array, FENCE);
            units[i] = new UnitBuffer(array, offset);
        }
    }

    static Stripe encoded(ErasureCoder coder, int length, Random random) {
        Stripe stripe = new Stripe(coder.units(), length, random);
        for (int i = 0; i < coder.dataUnits(); i++) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            stripe.put(i, bytes);
        }
        coder.encode(stripe.data(coder), stripe.parity(coder), length);
        return stripe;
    }

    UnitBuffer[] data(ErasureCoder coder) {
        return Arrays.copyOfRange(units, 0, coder.dataUnits());
    }

    UnitBuffer[] parity(ErasureCoder coder) {
        return Arrays.copyOfRange(units, coder.dataUnits(), units.length);
    }

    void put(int position, byte[] bytes) {
        System.arraycopy(bytes, 0, units[position].array(), units[position].offset(), length);
    }

    byte[] get(int position) {
        UnitBuffer unit = units[position];
        return Arrays.copyOfRange(unit.array(), unit.offset(), unit.offset() + length);
    }

    /** Returns a copy with random bytes in the lost positions. */
    Stripe without(SlotSet lost, Random random) {
        Stripe copy = new Stripe(units.length, length, random);
        for (int i = 0; i < units.length; i++) {
            byte[] noise = new byte[length];
            random.nextBytes(noise);
            copy.put(i, lost.contains(i) ? noise : get(i));
        }
        return copy;
    }

    boolean fencesIntact() {
        for (UnitBuffer unit : units) {
            for (int i = 0; i < unit.array().length; i++) {
                boolean inside = i >= unit.offset() && i < unit.offset() + length;
                if (!inside && unit.array()[i] != FENCE) {
                    return false;
                }
            }
        }
        return true;
    }
}
