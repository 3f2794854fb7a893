package dev.anvil.gateway.security.admission;

import dev.anvil.model.TenantId;
import org.jspecify.annotations.Nullable;

/**
 * What a request asks of the {@link Admission}.
 *
 * @param permits the permits that it needs to run
 * @param holding what it keeps in memory while it waits for them
 * @param queryTenant the tenant if the request is a query of S3 Select, and otherwise null
 */
public record Demand(int permits, Holding holding, @Nullable TenantId queryTenant) {
    public static final Demand REQUEST = new Demand(1, Holding.CONNECTION, null);

    /** For a request whose body or message is in memory already. */
    public static final Demand REQUEST_WITH_DATA = new Demand(1, Holding.REQUEST_DATA, null);

    /** For a watcher that wakes up. {@link WatcherLimits} counts its memory, and all watchers can wake up at once. */
    public static final Demand WATCHER = new Demand(1, Holding.NOTHING, null);

    /** A gRPC upload also buffers 1 MiB and a chunk of up to 4 MiB. */
    public static final Demand GRPC_UPLOAD = new Demand(3, Holding.REQUEST_DATA, null);

    /** The memory of a query depends on the content of the object. */
    private static final int QUERY_PERMITS = 16;

    /** What a queued request keeps in memory, which limits how many such requests of a client may wait. */
    public enum Holding {
        /** The memory of the request is limited elsewhere. */
        NOTHING,
        /** The {@link ConnectionCost} of the transfer. */
        CONNECTION,
        REQUEST_DATA,
        /** The request is running, and needs a further permit for a large response. */
        PART_OF_RESPONSE
    }

    /** For a query of S3 Select, in addition to the permit of its request. */
    public static Demand query(TenantId tenant) {
        return new Demand(QUERY_PERMITS, Holding.NOTHING, tenant);
    }
}
