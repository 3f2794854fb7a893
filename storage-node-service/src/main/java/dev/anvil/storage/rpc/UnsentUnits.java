package dev.anvil.storage.rpc;

import dev.anvil.model.Urgency;
import dev.anvil.runtime.memory.MemoryAccount;
import java.util.concurrent.Semaphore;
import org.springframework.stereotype.Component;

/**
 * Limits the units that all gRPC calls together have begun to read and have not sent yet. gRPC bounds only what one
 * call buffers, so readers that stop would otherwise fill the memory by their number. A unit needs a permit from
 * before it is read until its call is ready again.
 */
@Component
final class UnsentUnits {
    private static final int USUAL_UNIT_BYTES = 256 << 10;

    private final Semaphore ofClients;

    /** Background reads wait for the disk on purpose, and must not keep the permits of clients meanwhile. */
    private final Semaphore ofBackground;

    UnsentUnits(MemoryAccount driveBuffers) {
        int units = driveBuffers.maxItems(USUAL_UNIT_BYTES);
        this.ofClients = new Semaphore(units, true);
        this.ofBackground = new Semaphore(Math.ceilDiv(units, 4), true);
    }

    Semaphore permits(Urgency urgency) {
        return urgency == Urgency.CLIENT ? ofClients : ofBackground;
    }
}
