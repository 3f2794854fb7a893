package dev.anvil.console.limit;

import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The memory that browsers can occupy. The sizes do not depend on the heap, because a console has few users: together
 * they fit into a heap of 128 MiB.
 *
 * @param connections buffers of connections, with their requests and small forms
 * @param forms the content of large forms
 * @param previews the beginnings of files, large listings and settings, and the pages that show them
 * @param transfers uploads, downloads and zip files
 * @param sessions access tokens of signed-in people
 * @param roles their administrative roles
 * @param failedSignIns addresses and names that could not sign in
 */
public record ConsoleMemoryLimits(
        MemoryAccount connections,
        RequestMemoryLimiter forms,
        RequestMemoryLimiter previews,
        RequestMemoryLimiter transfers,
        MemoryAccount sessions,
        MemoryAccount roles,
        MemoryAccount failedSignIns) {
    private static final long MIB = 1 << 20;
    /** What the console uses without browsers. */
    static final long PROCESS_HEAP_BYTES = 24 * MIB;

    public static ConsoleMemoryLimits open(MemoryBudget budget) {
        ConsoleMemoryLimits memory = new ConsoleMemoryLimits(
                budget.open("console connections", MemoryArea.HEAP, 20 * MIB),
                new RequestMemoryLimiter(budget.open("console forms", MemoryArea.HEAP, 6 * MIB)),
                new RequestMemoryLimiter(budget.open("console previews", MemoryArea.HEAP, 32 * MIB)),
                new RequestMemoryLimiter(budget.open("console transfers", MemoryArea.HEAP, 10 * MIB)),
                budget.open("console sessions", MemoryArea.HEAP, 2 * MIB),
                budget.open("console roles", MemoryArea.HEAP, MIB),
                budget.open("console failed sign-ins", MemoryArea.HEAP, MIB));
        budget.requireSufficientMemory();
        return memory;
    }

    void release(HttpServletRequest request) {
        forms.release(request);
        previews.release(request);
        transfers.release(request);
    }
}
