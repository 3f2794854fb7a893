package dev.anvil.gateway.security.admission;

import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.QuantityFormat;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.FindingSource;
import dev.anvil.runtime.membership.NodeName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports the requests that this gateway has recently answered with {@code SlowDown}, and the sender of most of them.
 * They do not count as failures of the store, because any stranger can cause them.
 */
public final class LoadRefusals implements FindingSource {
    static final int MIN_REFUSALS = 100;

    /** Further senders of a minute count only for the total. */
    static final int MAX_SENDERS = 1_000;

    private static final int MINUTES = 5;

    private record Origin(String caller, String address) {}

    private static final class Minute {
        private final Map<Origin, Long> bySender = new HashMap<>();
        private long total;
    }

    private final InstantSource clock;
    private final NavigableMap<Long, Minute> minutes = new TreeMap<>();

    public LoadRefusals(InstantSource clock) {
        this.clock = clock;
    }

    /** Counts a refusal. The caller of a presigned request has only signed it, and need not be its sender. */
    public void add(@Nullable Caller caller, boolean presigned, String ipAddress) {
        String name = caller instanceof Caller.User user
                ? (presigned ? "links or forms of " : "") + user.tenant().name() + "/" + user.name()
                : "anonymous clients";
        add(new Origin(name, ClientIdentity.networkOf(ipAddress)));
    }

    private synchronized void add(Origin origin) {
        Minute minute = minutes.computeIfAbsent(advance(), _ -> new Minute());
        minute.total++;
        if (minute.bySender.size() < MAX_SENDERS || minute.bySender.containsKey(origin)) {
            minute.bySender.merge(origin, 1L, Long::sum);
        }
    }

    /** Forgets old minutes, and returns the current one. */
    private long advance() {
        long now = clock.millis() / Duration.ofMinutes(1).toMillis();
        minutes.headMap(now - MINUTES, true).clear();
        return now;
    }

    @Override
    public synchronized List<Finding> findings() {
        advance();
        long total = minutes.values().stream().mapToLong(minute -> minute.total).sum();
        if (total < MIN_REFUSALS) {
            return List.of();
        }
        Map<Origin, Long> bySender = new HashMap<>();
        minutes.values()
                .forEach(minute -> minute.bySender.forEach((origin, n) -> bySender.merge(origin, n, Long::sum)));
        var most =
                bySender.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        String node = NodeName.of("");
        return List.of(new Finding(
                Finding.Kind.REQUESTS_REFUSED,
                node,
                Finding.Severity.WARN,
                QuantityFormat.count(total, "request", "requests") + " were told to slow down in the last five minutes",
                "On " + node + ", the largest part came from " + most.getKey().caller() + " at "
                        + most.getKey().address() + ": " + QuantityFormat.count(most.getValue(), "request", "requests")
                        + ". See \"Requests fail\" in docs/operations/troubleshooting.md for the causes.",
                "/requests?status=FAILED"));
    }
}
