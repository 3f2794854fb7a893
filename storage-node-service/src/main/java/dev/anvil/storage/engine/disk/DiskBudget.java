package dev.anvil.storage.engine.disk;

import dev.anvil.model.Urgency;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Divides the time of one disk among clients, repairs and other background work (ADR 70). Thread-safe.
 *
 * <p>It is a token bucket whose tokens are time instead of bytes, so it needs no knowledge of the hardware. Each
 * {@link Urgency} is charged for the time in which at least one of its calls runs. At the start of a second, it gets an
 * allowance that falls with the time that more urgent calls took in the last one, but not below its guaranteed share.
 * Clients never wait.
 *
 * <p>The seconds are those of the wall clock. A request needs several disks, so it loses least if all of them do their
 * background work at the same moment. If clocks differ, the shares still hold.
 */
public final class DiskBudget {
    private static final long PERIOD = Duration.ofSeconds(1).toNanos();

    /** A client that waits for each answer leaves the disk idle for most of the time, and yet it feels every delay. */
    private static final int YIELD_FACTOR = 4;

    /** A debt is cancelled after this many periods, so that waiting calls stay far below their timeouts. */
    private static final int MAX_PERIODS_PER_TURN = 3;

    /** Shorter calls were probably served from memory, or together with another call. */
    private static final long MIN_ACCESS = Duration.ofMillis(5).toNanos();

    /**
     * Clients that are limited by the processors or the network use little disk time. Work that can wait therefore
     * regards them as busy for this long after each call.
     */
    private static final long CLIENT_PRESENCE = Duration.ofMillis(20).toNanos();

    private static final int AVERAGED_CALLS = 64;
    private static final double BACKGROUND_SHARE = 0.1;

    private final Account clients = new Account(Duration.ofNanos(500_000));
    private final Account repairs = new Account(Duration.ofMillis(20));
    private final Account background = new Account(Duration.ofMillis(20));
    private final List<Account> accounts = List.of(clients, repairs, background);
    private final RepairShare repairShare = new RepairShare();
    private final LongSupplier nanoClock;
    private final LongConsumer sleeper;
    private long now;
    private long clientsPresent;
    private long lastAccess;
    private long accesses;
    private long averageLatency;

    /** A call that uses the disk until it is closed, once and by any thread. */
    public interface Use extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * What the disk is doing.
     *
     * @param queue the calls that are running, without those that wait for their turn
     * @param latency the moving average over the calls of clients
     * @param accesses counts the times that the disk has ended a noticeable wait
     * @param idle the time since the last call of a client or a repair
     */
    public record Load(int queue, Duration latency, long accesses, Duration idle) {}

    private static final class Account {

        /** A short gap after a call is charged too: the work then uses the processors and the network. */
        private final long linger;

        private int running;
        private long busyUntil;
        private long spent;
        private long allowed = PERIOD;
        private long turns;
        private int periodsSinceTurn;

        Account(Duration linger) {
            this.linger = linger.toNanos();
        }

        /** Returns for how much of the time that begins now the account is charged. */
        long busyWithin(long now, long nanos) {
            return running > 0 ? nanos : Math.clamp(busyUntil - now, 0, nanos);
        }

        void refill(double guaranteedShare, long spentByMoreUrgent) {
            long yielded = YIELD_FACTOR * spentByMoreUrgent;
            long debt = ++periodsSinceTurn < MAX_PERIODS_PER_TURN ? Math.clamp(spent - allowed, 0, yielded) : 0;
            allowed = Math.max((long) (guaranteedShare * PERIOD), PERIOD - yielded) - debt;
            spent = 0;
            if (allowed > 0) {
                turns++;
                periodsSinceTurn = 0;
            }
        }
    }

    DiskBudget(LongSupplier nanoClock, LongConsumer sleeper) {
        this.nanoClock = nanoClock;
        this.sleeper = sleeper;
    }

    static DiskBudget startingAt(Instant wallTime) {
        long offset = Duration.ofMillis(wallTime.toEpochMilli()).toNanos() - System.nanoTime();
        return new DiskBudget(() -> System.nanoTime() + offset, LockSupport::parkNanos);
    }

    /** Waits until the urgency has time left, which takes three seconds at most. */
    public Use use(Urgency urgency) {
        Account account = switch (urgency) {
            case CLIENT -> clients;
            case RESCUE, REPAIR -> repairs;
            case BACKGROUND -> background;
        };
        if (urgency != Urgency.CLIENT && urgency != Urgency.RESCUE) {
            long turn = nextTurn(account);
            for (long wait = timeUntil(turn, account); wait > 0; wait = timeUntil(turn, account)) {
                sleeper.accept(wait);
            }
        }
        long began = begin(account);
        return () -> end(account, began);
    }

    public <T> T call(Urgency urgency, Supplier<T> work) {
        try (var _ = use(urgency)) {
            return work.get();
        }
    }

    public synchronized Load load() {
        advance();
        int urgent = clients.running + repairs.running;
        long idle = urgent > 0 ? 0 : Math.max(0, now - Math.max(clients.busyUntil, repairs.busyUntil));
        return new Load(
                urgent + background.running, Duration.ofNanos(averageLatency), accesses, Duration.ofNanos(idle));
    }

    /** A turn admits all calls that have waited for it, so no kind of work can starve another. */
    private synchronized long nextTurn(Account account) {
        advance();
        return account.spent < account.allowed ? account.turns : account.turns + 1;
    }

    private synchronized long timeUntil(long turn, Account account) {
        advance();
        return account.turns >= turn ? 0 : PERIOD - now % PERIOD;
    }

    private synchronized long begin(Account account) {
        advance();
        account.running++;
        return now;
    }

    private synchronized void end(Account account, long began) {
        advance();
        account.running--;
        account.busyUntil = now + account.linger;
        if (account == clients) {
            averageLatency += (now - began - averageLatency) / AVERAGED_CALLS;
            repairShare.countClientCall(repairs.busyWithin(now, 1) > 0);
        }
        if (now - Math.max(began, lastAccess) >= MIN_ACCESS) {
            lastAccess = now;
            accesses++;
        }
    }

    /** Charges the time since the last event. Only the last few periods have an effect. */
    private void advance() {
        long target = nanoClock.getAsLong();
        now = Math.max(now, target - MAX_PERIODS_PER_TURN * PERIOD);
        while (now < target) {
            long step = Math.min(target - now, PERIOD - now % PERIOD);
            for (Account account : accounts) {
                account.spent += account.busyWithin(now, step);
            }
            repairShare.countTime(step, repairs.busyWithin(now, step));
            clientsPresent +=
                    clients.running > 0 ? step : Math.clamp(clients.busyUntil + CLIENT_PRESENCE - now, 0, step);
            now += step;
            if (now % PERIOD == 0) {
                background.refill(BACKGROUND_SHARE, clientsPresent + repairs.spent);
                repairs.refill(repairShare.endPeriod(), clients.spent);
                clients.refill(1, 0);
                clientsPresent = 0;
            }
        }
    }
}
