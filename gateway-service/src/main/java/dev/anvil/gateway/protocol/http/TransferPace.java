package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.Admission;

/** Decides when a transfer has waited so long for its client that it should give up its place. */
final class TransferPace {
    /** The waits are added up for this many bytes. */
    private static final int UNIT_BYTES = 256 << 10;

    private long waitedNanos;
    private long bytes;
    private boolean wasSlow;

    /** Returns how much longer to wait with the place. A client that was slow last time is not waited for. */
    long patienceNanos(Admission.Place place) {
        return wasSlow ? 0 : place.patienceNanos() - waitedNanos;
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

    /** Takes a place again for a transfer that was parked at this time. */
    void resume(Admission.Place place, long parkedNanos) {
        wasSlow = System.nanoTime() - parkedNanos > place.patienceNanos();
        place.resume();
    }
}
