package dev.anvil.storage.engine;

import dev.anvil.model.Urgency;
import dev.anvil.storage.engine.disk.DiskBudget;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Charges a background thread of a drive to the budget, step by step. Waiting for the budget is not a stall. */
final class Pacer {
    private final DiskBudget budget;
    private final Supplier<Urgency> urgency;
    private final StallDetector stall;
    private final BooleanSupplier driveIsOpen;
    private DiskBudget.@Nullable Use step;

    Pacer(DiskBudget budget, Supplier<Urgency> urgency, StallDetector stall, BooleanSupplier driveIsOpen) {
        this.budget = budget;
        this.urgency = urgency;
        this.stall = stall;
        this.driveIsOpen = driveIsOpen;
    }

    /** Waits until the next step may begin. Returns false if the drive is being closed. */
    boolean proceed() {
        end();
        step = budget.use(urgency.get());
        stall.begin();
        return driveIsOpen.getAsBoolean();
    }

    void end() {
        stall.end();
        if (step != null) {
            step.close();
            step = null;
        }
    }
}
