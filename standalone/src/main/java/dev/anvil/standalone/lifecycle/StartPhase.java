package dev.anvil.standalone.lifecycle;

import org.springframework.context.Phased;

/** The order in which the parts of an instance start. They stop in the reverse order. */
public enum StartPhase implements Phased {
    /** Logs and heap dumps must be limited even if the start waits for days. */
    FILE_LIMITS,
    DATABASES,
    NODE_PORT,
    CERTIFICATE,

    // The services start concurrently. Those for clients stop first, those for other services last.
    MEMBERSHIP,
    METADATA,
    STORAGE,
    GC_WORKER,
    GATEWAY,

    /** Waits for all services. At a stop, the calls of other nodes end here. */
    ALL_SERVICES,

    /** At a stop, another node becomes the primary of the catalogue while this one still serves requests. */
    HANDOVER,
    STORE_SETUP,
    READY_FILES,

    /** The watchdog ends before the services, which may take long to complete their requests. */
    WATCHDOG,
    CONSOLE,
    READY_MESSAGE,

    /** Spring's phase 0, in which a background task starts unless it names another. */
    TASKS;

    @Override
    @SuppressWarnings("EnumOrdinal") // The order is the meaning of these constants, and no number is stored.
    public int getPhase() {
        return ordinal() - TASKS.ordinal();
    }
}
