package dev.anvil.erasure;

/** A set of positions in a stripe. */
public record SlotSet(int bits) {
    public static final SlotSet NONE = new SlotSet(0);

    public static SlotSet of(int... positions) {
        SlotSet set = NONE;
        for (int position : positions) {
            set = set.with(position);
        }
        return set;
    }

    /** Returns the positions {@code 0 .. count - 1}. */
    public static SlotSet first(int count) {
        if (count < 0 || count > ErasureCoder.MAX_UNITS) {
            throw new IllegalArgumentException("a stripe has 0 to " + ErasureCoder.MAX_UNITS + " units, not " + count);
        }
        return new SlotSet(count == 32 ? -1 : (1 << count) - 1);
    }

    public SlotSet with(int position) {
        return new SlotSet(bits | bit(position));
    }

    public SlotSet minus(SlotSet others) {
        return new SlotSet(bits & ~others.bits);
    }

    public boolean contains(int position) {
        return (bits & bit(position)) != 0;
    }

    public boolean containsAll(SlotSet others) {
        return (others.bits & ~bits) == 0;
    }

    public boolean isEmpty() {
        return bits == 0;
    }

    public int size() {
        return Integer.bitCount(bits);
    }

    /** Returns the positions in ascending order. */
    public int[] positions() {
        int[] positions = new int[size()];
        int rest = bits;
        for (int i = 0; i < positions.length; i++) {
            positions[i] = Integer.numberOfTrailingZeros(rest);
            rest &= rest - 1;
        }
        return positions;
    }

    private static int bit(int position) {
        if (position < 0 || position >= ErasureCoder.MAX_UNITS) {
            throw new IllegalArgumentException("invalid position " + position + " in a stripe");
        }
        return 1 << position;
    }
}
