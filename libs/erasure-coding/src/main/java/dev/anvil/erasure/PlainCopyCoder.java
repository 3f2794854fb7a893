package dev.anvil.erasure;

/** The coder for schemes with one data unit: parity units are plain copies, so each shard can be read on its own. */
final class PlainCopyCoder implements ErasureCoder {
    private final int parityUnits;

    PlainCopyCoder(int parityUnits) {
        this.parityUnits = parityUnits;
    }

    @Override
    public int dataUnits() {
        return 1;
    }

    @Override
    public int parityUnits() {
        return parityUnits;
    }

    @Override
    public void encode(UnitBuffer[] data, UnitBuffer[] parity, int length) {
        StripeBoundsCheck.checkEncode(this, data, parity, length);
        for (UnitBuffer copy : parity) {
            copy(data[0], copy, length);
        }
    }

    @Override
    public void reconstruct(UnitBuffer[] stripe, SlotSet present, SlotSet wanted, int length) {
        StripeBoundsCheck.checkReconstruct(this, stripe, present, wanted, length);
        UnitBuffer source = stripe[present.positions()[0]];
        for (int position : wanted.positions()) {
            copy(source, stripe[position], length);
        }
    }

    private static void copy(UnitBuffer source, UnitBuffer target, int length) {
        target.bytes().put(0, source.bytes(), 0, length);
    }
}
