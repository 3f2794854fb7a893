package dev.anvil.gateway.admin;

import dev.anvil.model.AdminRole;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Context;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the calls that read many blobs, in the catalogue or on the drives. Each role runs one at a time, so viewers
 * cannot keep an administrator from working.
 */
final class ScanLimiter {
    /** The call that runs, and those that wait. A page of the console makes one for each drain. */
    static final int MAX_CALLS = 8;

    private final Semaphore viewers = new Semaphore(MAX_CALLS);
    private final Semaphore administrators = new Semaphore(MAX_CALLS);

    <T> T run(AdminRole role, Supplier<T> scan) {
        Semaphore permits = role == AdminRole.SUPER_ADMIN ? administrators : viewers;
        if (!permits.tryAcquire()) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.UNAVAILABLE,
                    "TOO_MANY_SCANS",
                    "other calls are counting or reading shards: try again later");
        }
        // The catalogue finishes a scan even if its caller has left, so a cancellation must not free the permit.
        Context uncancellable = Context.current().fork();
        Context call = uncancellable.attach();
        try {
            synchronized (permits) {
                if (call.isCancelled()) {
                    throw new ServiceFailure(ServiceFailure.Kind.UNAVAILABLE, "CANCELLED", "the caller has left");
                }
                return scan.get();
            }
        } finally {
            uncancellable.detach(call);
            permits.release();
        }
    }
}
