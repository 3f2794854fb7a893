package dev.anvil.status;

import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.redundancy.CatalogueServer;

/** Describes a server of the catalogue or a standby in one line, as {@code anvil status} shows them. */
public final class CatalogueFormatter {
    private CatalogueFormatter() {}

    public static String server(CatalogueServer server) {
        Long free = server.freeBytes();
        return server.location()
                + (server.databases().size() == 1 ? " (" + server.databases().getFirst() + ")" : "")
                + ", " + new HumanReadableBytes(server.sizeBytes()) + " used"
                + (free == null ? "" : ", " + new HumanReadableBytes(free) + " free") + ", " + server.copies();
    }

    public static String standby(CatalogueServer.Standby standby) {
        Long lag = standby.lagBytes();
        return standby.location() + ": " + standby.state() + (lag == null ? "" : ", lag " + new HumanReadableBytes(lag))
                + (standby.note().isEmpty() ? "" : "; " + standby.note())
                + (standby.state() == CatalogueServer.Standby.State.CONNECTED
                        ? " (grant pg_monitor to see its state and lag)"
                        : "");
    }
}
