package dev.anvil.membership.peer;

import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.hostkey.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether the addresses that this node announces are reachable, by asking other peers to connect to them,
 * after they change and then periodically. An unreachable address is reported, because existing connections keep
 * working and only peers that join later would fail.
 */
final class ReachabilityMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityMonitor.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int HELPERS = 3;

    private final Supplier<List<PublicAddress>> addresses;
    private final Supplier<List<PeerId>> peers;
    private final DialBack dialBack;
    private final Duration checkInterval;
    private final Duration checkIntervalWhileUnreachable;
    private final Random random = new Random();
    private volatile List<PublicAddress> unreachable = List.of();
    /** The addresses of the last check, and its time. */
    private @Nullable List<PublicAddress> checked;

    private long checkedNanos;
    private boolean pending;

    /** @param addresses the addresses served now, without those of services that are still starting */
    ReachabilityMonitor(
            Supplier<List<PublicAddress>> addresses,
            Supplier<List<PeerId>> peers,
            DialBack dialBack,
            Duration checkInterval,
            Duration checkIntervalWhileUnreachable) {
        this.addresses = addresses;
        this.peers = peers;
        this.dialBack = dialBack;
        this.checkInterval = checkInterval;
        this.checkIntervalWhileUnreachable = checkIntervalWhileUnreachable;
    }

    List<String> warnings() {
        return unreachable.stream().map(ReachabilityMonitor::warning).toList();
    }

    /** Returns them as {@code HOST:PORT}. Includes that of the API, whose port the drives share in a network. */
    Set<String> unreachableTcpAddresses() {
        Set<String> found = new HashSet<>();
        for (PublicAddress address : unreachable) {
            switch (address) {
                case PublicAddress.Api api -> found.add(api.address().toString());
                case PublicAddress.Drives drives -> found.add(drives.address().toString());
                case PublicAddress.Cluster _ -> {}
            }
        }
        return found;
    }

    /** Checks the addresses if they changed or the last check was long ago. Returns the pause until the next call. */
    Duration checkIfDue() throws InterruptedException {
        List<PublicAddress> served = addresses.get();
        Duration interval = unreachable.isEmpty() ? checkInterval : checkIntervalWhileUnreachable;
        boolean due = !served.equals(checked) || System.nanoTime() - checkedNanos >= interval.toNanos();
        pending = due && !check(served, helpers());
        if (due && !pending) {
            checked = served;
            checkedNanos = System.nanoTime();
        }
        return POLL_INTERVAL;
    }

    /** Returns whether the last call has left a check undone although there are peers to ask. */
    boolean isCheckPending() {
        return pending && !peers.get().isEmpty();
    }

    private List<PeerId> helpers() {
        List<PeerId> all = new ArrayList<>(peers.get());
        Collections.shuffle(all, random);
        return all.stream().limit(HELPERS).toList();
    }

    /** Returns whether a helper tried the addresses, or there were none. */
    private boolean check(List<PublicAddress> served, List<PeerId> helpers) throws InterruptedException {
        if (served.isEmpty()) {
            logChanges(List.of());
            return true;
        }
        List<PublicAddress> remaining = new ArrayList<>(served);
        boolean answered = false;
        for (PeerId helper : helpers) {
            try {
                if (!remaining.isEmpty()) {
                    remaining.retainAll(dialBack.unreachable(helper, remaining));
                    answered = true;
                }
            } catch (ExchangeException e) {
                LOG.debug("Reachability check failed: no answer from {}", helper, e);
            }
        }
        if (answered) {
            logChanges(List.copyOf(remaining));
        }
        return answered;
    }

    private void logChanges(List<PublicAddress> current) {
        current.stream()
                .filter(address -> !unreachable.contains(address))
                .forEach(address -> LOG.warn("{}", warning(address)));
        unreachable.stream()
                .filter(address -> !current.contains(address))
                .forEach(address -> LOG.info("Announced addresses are reachable again: {}", address));
        unreachable = current;
    }

    private static String warning(PublicAddress address) {
        return "No other peer can reach " + address + ", which this node announces: open the port, or set "
                + address.variable() + " to the address at which the others reach this node";
    }
}
