package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.Admission;

/** Decides when a transfer has waited so long for its client that it should give up its permit. */
final class TransferPace {
    /** The time of waiting starts at zero again after this many transferred bytes. */
    private static final int UNIT_BYTES = 256 << 10;

    private long waitedNanos;
    private long bytes;
    private boolean wasSlow;

    /** Returns how much longer to wait with the permit. A client that was slow last time is not waited for. */
    long nanosUntilParking(Admission.Permit permit) {
        return wasSlow ? 0 : permit.parkAfterNanos() - waitedNanos;
    }

    boolean wasSlow() {
        return wasSlow;
    }

    void waited(long nanos) {
        waitedNanos += nanos;
    }

    void transferred(int count) {
        bytes += count;
        if (bytes >= UNIT_BYTES) {
            bytes = 0;
            waitedNanos = 0;
        }
    }

    /** Takes a permit again for a transfer that was parked at this time. */
    void resume(Admission.Permit permit, long parkedNanos) {
        wasSlow = System.nanoTime() - parkedNanos > permit.parkAfterNanos();
        permit.resume();
    }
}
