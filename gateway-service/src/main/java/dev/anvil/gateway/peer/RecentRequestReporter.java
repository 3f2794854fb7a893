package dev.anvil.gateway.peer;

import dev.anvil.gateway.security.accesslog.RecentRequest;
import dev.anvil.gateway.security.accesslog.RecentRequestRecorder;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficBlockingStub;
import dev.anvil.metadata.v1.ReportRequestsRequest;
import dev.anvil.metadata.v1.ReportRequestsResponse;
import dev.anvil.metadata.v1.ReportedRequest;
import dev.anvil.model.UserId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Sends the first requests of each second to the catalogue, which has those of all gateways. Successful, denied and
 * otherwise failed requests have separate limits, so that no kind displaces another, and a caller can use only a part
 * of each. Anonymous requests count as one caller, of whose part an address can use only a part in turn.
 */
@Component
final class RecentRequestReporter implements RecentRequestRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(RecentRequestReporter.class);

    static final int MAX_PER_KIND = 100;
    static final int MAX_PER_CALLER = 25;
    static final int MAX_PER_ANONYMOUS_ADDRESS = 5;
    private static final int IPV6_NETWORK_GROUPS = 4;
    private static final int KINDS = 3;
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** Stands for all callers without an accepted signature. */
    private static final UserId UNKNOWN_CALLER = new UserId(new UUID(0, 0));

    /** The objects of a message, without the characters of its strings. */
    private static final int BASE_BYTES = 1 << 10;

    private final RecentTrafficBlockingStub catalogue;
    private final InstantSource clock;
    private final MemoryAccount memory;
    private final Batch succeeded = new Batch();
    private final Batch denied = new Batch();
    private final Batch failed = new Batch();

    RecentRequestReporter(Channel metadata, InstantSource clock, MemoryBudget budget) {
        this.catalogue = RecentTrafficGrpc.newBlockingStub(metadata);
        this.clock = clock;
        this.memory = budget.openShare("recent-requests", MemoryArea.HEAP, 1);
    }

    @Override
    public boolean accepts(int status, @Nullable Caller caller, String client) {
        return batchOf(status).accepts(idOf(caller), client);
    }

    @Override
    public void add(RecentRequest request) {
        batchOf(request.entry().status())
                .add(
                        idOf(request.caller()),
                        request.entry().client(),
                        RecentRequestProtoConverter.message(request, clock.instant()));
    }

    private Batch batchOf(int status) {
        return status < 400 ? succeeded : status == 403 ? denied : failed;
    }

    private static UserId idOf(@Nullable Caller caller) {
        return caller instanceof Caller.User user ? user.id() : UNKNOWN_CALLER;
    }

    /** Returns an IPv4 address, or the network of an IPv6 address, because each client has all of its addresses. */
    private static String networkOf(String address) {
        int end = address.indexOf(':');
        for (int group = 1; group < IPV6_NETWORK_GROUPS && end >= 0; group++) {
            end = address.indexOf(':', end + 1);
        }
        return end < 0 ? address : address.substring(0, end);
    }

    /** Requests that cannot be sent are dropped. The access log has all of them. */
    void report() {
        ReportRequestsRequest.Builder report = ReportRequestsRequest.newBuilder();
        long bytes = denied.moveTo(report) + failed.moveTo(report) + succeeded.moveTo(report);
        try {
            if (report.getRequestsCount() > 0) {
                ReportRequestsResponse _ = catalogue.reportRequests(report.build());
            }
        } catch (StatusRuntimeException e) {
            BackgroundTask.noteFailure(e);
            LOG.debug("Cannot report the recent requests: {}", e.getMessage());
        } finally {
            memory.release(bytes);
        }
    }

    @Bean
    BackgroundTask requestReports() {
        return BackgroundTask.every(INTERVAL, "request-reports", this::report);
    }

    /** The requests of one kind since the last report. */
    private final class Batch {
        private final List<ReportedRequest> requests = new ArrayList<>();
        private final Map<UserId, Integer> countsOfCallers = new ConcurrentHashMap<>();
        private final Map<String, Integer> countsOfAnonymous = new ConcurrentHashMap<>();
        private long bytes;
        private volatile boolean full;

        boolean accepts(UserId caller, String client) {
            return !full
                    && countsOfCallers.getOrDefault(caller, 0) < MAX_PER_CALLER
                    && (!caller.equals(UNKNOWN_CALLER)
                            || countsOfAnonymous.getOrDefault(networkOf(client), 0) < MAX_PER_ANONYMOUS_ADDRESS);
        }

        synchronized void add(UserId caller, String client, ReportedRequest request) {
            if (!accepts(caller, client)) {
                return;
            }
            countsOfCallers.merge(caller, 1, Integer::sum);
            if (caller.equals(UNKNOWN_CALLER)) {
                countsOfAnonymous.merge(networkOf(client), 1, Integer::sum);
            }
            long size = BASE_BYTES + 2L * request.getSerializedSize();
            // The other half of the account is for the report that is being sent.
            if (bytes + size <= memory.maxBytes() / 2 / KINDS && memory.tryReserve(size)) {
                bytes += size;
                requests.add(request);
                full = requests.size() == MAX_PER_KIND;
            } else {
                full = true;
            }
        }

        /** Returns the reserved bytes, which the caller releases. */
        synchronized long moveTo(ReportRequestsRequest.Builder report) {
            long reserved = bytes;
            report.addAllRequests(requests);
            requests.clear();
            countsOfCallers.clear();
            countsOfAnonymous.clear();
            bytes = 0;
            full = false;
            return reserved;
        }
    }
}
