package dev.anvil.gateway.security.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.security.admission.Demand.Holding;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs the scheduler with random floods of fast, slow and stalled requests, and checks its rules after every step. One
 * modest user sends a small request at a time, and must never be refused, although a flood uses one of its links.
 */
class AdmissionSimulationTest {
    private static final int RUNS = Integer.getInteger("anvil.simulation.runs", 200) / 4;

    /** A tick is one interval of a timeout of ten seconds. */
    private static final long TICK_NANOS = Duration.ofSeconds(10).toNanos() / AdmissionScheduler.INTERVALS;

    private static final int TICKS_WITH_ARRIVALS = 80;
    private static final int MAX_TICKS = 2_000;
    private static final long CONNECTION_BYTES = 68 << 10;
    private static final ClientIdentity MODEST = ClientIdentity.of(user(0));

    /** What the runs must reach, so that the rules are not checked in vain. */
    private enum Event {
        QUEUE_FULL,
        TIMEOUT,
        GRANTED_FROM_QUEUE,
        NO_ROOM_TO_BEGIN,
        NO_ROOM_TO_PARK,
        RESUMED,
        RESPONSE_GREW,
        QUERY_RAN,
        RUNNING_EVICTED,
        PARKED_EVICTED,
        DOMINANT_ADDRESS_EVICTED,
        DISPLACED_FROM_QUEUE
    }

    private final Set<Event> reached = EnumSet.noneOf(Event.class);

    @SeededTest
    void theRulesHoldAfterEveryStep(long seed) {
        if (Seed.simulate(seed, RUNS, each -> new Simulation(each).run()) >= 50) {
            assertThat(reached).containsExactlyInAnyOrder(Event.values());
        }
    }

    private static UserId user(int number) {
        return new UserId(new UUID(0, number));
    }

    /** Cheaper than AssertJ, which would take most of the time. */
    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new AssertionError("violated: " + rule);
        }
    }

    private final class Simulation {
        private final Random random;
        private final int maxPermits;
        private final int maxQueries;
        private final int maxConnections;
        private final ClientMemory memory;
        private final AdmissionScheduler scheduler;
        private final List<ClientIdentity> flooders =
                new ArrayList<>(List.of(ClientIdentity.ANONYMOUS, ClientIdentity.UNVERIFIED));
        private final List<Request> open = new ArrayList<>();
        private long nanos;
        private @Nullable Request acting;

        Simulation(long seed) {
            // The first values of Random are similar for consecutive seeds.
            random = new Random(new Random(seed).nextLong());
            maxPermits = random.nextInt(8, 33);
            maxQueries = random.nextInt(1, 5);
            maxConnections = random.nextInt(30, 400);
            memory = new ClientMemory(2L * maxPermits * ClientMemory.PERMIT_BYTES, 8, maxPermits);
            scheduler = new AdmissionScheduler(memory, maxConnections, maxQueries, () -> nanos);
            flooders.add(ClientIdentity.presignedBy(user(0)));
            for (int number = random.nextInt(1, 4); number > 0; number--) {
                flooders.add(ClientIdentity.of(user(number)));
            }
        }

        void run() {
            int maxArrivals = random.nextInt(2, 16);
            for (int tick = 0; tick < TICKS_WITH_ARRIVALS || !open.isEmpty(); tick++) {
                require(tick < MAX_TICKS, "every request ends");
                nanos += TICK_NANOS;
                if (tick < TICKS_WITH_ARRIVALS) {
                    for (int i = random.nextInt(maxArrivals); i > 0; i--) {
                        String address = "192.0.2." + (random.nextInt(6) > 0 ? 1 : random.nextInt(2, 6));
                        arrive(flooders.get(random.nextInt(flooders.size())).from(address));
                    }
                    if (open.stream().noneMatch(request -> request.client.equals(MODEST))) {
                        arrive(MODEST);
                    }
                }
                for (Request request : List.copyOf(open)) {
                    step(request, request::tick);
                }
            }
            require(memory.usedBytes() == 0 && scheduler.ledger().isEmpty(), "everything is released in the end");
        }

        private void arrive(ClientIdentity client) {
            // The front reads a request only if its memory is free.
            if (memory.freeBytes() >= CONNECTION_BYTES) {
                Request request = new Request(client);
                open.add(request);
                step(request, () -> request.ask(request.demand.holding()));
            }
        }

        private void step(Request request, Runnable action) {
            acting = request;
            action.run();
            checkAccounts();
        }

        /** Compares the ledger with sums over the requests, and the sums with the limits. */
        private void checkAccounts() {
            Map<Share, long[]> sums = new HashMap<>();
            int permits = 0;
            int queries = 0;
            int queued = 0;
            int parked = 0;
            long bytes = 0;
            for (Request request : open) {
                Ticket ticket = request.ticket;
                long[] sum = sums.computeIfAbsent(ticket.share, _ -> new long[3]);
                require(!(ticket.running && ticket.parked), "a parked transfer has no permit");
                require(!ticket.queued || !scheduler.ledger().mayRun(ticket), "no permit is unused while it is needed");
                sum[0] += ticket.running ? ticket.permits : 0;
                sum[1] += ticket.parked ? request.bufferBytes + CONNECTION_BYTES : 0;
                sum[2] += ticket.queued && ticket.holding == Holding.CONNECTION ? CONNECTION_BYTES : 0;
                permits += ticket.running ? ticket.permits : 0;
                queries += ticket.running && ticket.isQuery() ? 1 : 0;
                queued += ticket.queued ? 1 : 0;
                parked += ticket.parked ? 1 : 0;
                bytes += CONNECTION_BYTES + (ticket.parked ? request.bufferBytes : 0);
            }
            require(memory.permitsInUse() == permits, "the permits add up");
            require(memory.usedBytes() == bytes + permits * ClientMemory.PERMIT_BYTES, "the bytes add up");
            require(scheduler.queued() == queued && scheduler.ledger().parked() == parked, "the gauges are right");
            require(permits < maxPermits + Demand.GRPC_UPLOAD.permits(), "the permits are limited");
            require(memory.usedBytes() <= memory.totalBytes() + overdraftBytes(), "the memory is limited");
            require(queries <= maxQueries, "the queries are limited");
            require(parked <= maxConnections / 3 + 1, "the parked transfers are limited");
            sums.forEach((share, sum) -> {
                require(
                        share.permits == sum[0] && share.parkedBytes == sum[1] && share.queuedBytes == sum[2],
                        "the numbers of each client add up");
                require(share.isOfUser() || share.permits <= maxPermits / 2, "strangers get half of the permits");
                require(share.queuedWithData <= maxPermits, "queued data is limited");
            });
        }

        /** A gRPC upload is admitted with one free permit. */
        private static long overdraftBytes() {
            return (Demand.GRPC_UPLOAD.permits() - 1) * ClientMemory.PERMIT_BYTES;
        }

        private final class Request {
            private final ClientIdentity client;
            private final Demand demand;
            private final Ticket ticket;
            private final boolean stalls;
            private final long bufferBytes = random.nextInt(1 << 20);
            /** How often the client falls behind. */
            private int pauses;

            private boolean asking;
            private boolean begun;
            private int pauseTicks;
            private int waitedTicks;
            private int permitsBefore;

            Request(ClientIdentity client) {
                this.client = client;
                boolean floods = !client.equals(MODEST);
                demand = floods ? randomDemand() : Demand.REQUEST;
                pauses = floods && demand.equals(Demand.REQUEST) ? random.nextInt(3) : 0;
                stalls = random.nextInt(3) == 0;
                memory.charge(CONNECTION_BYTES);
                var cost = new ConnectionCost(CONNECTION_BYTES, 1);
                var transfer = new SlowTransferDetector(MinRate.NONE, _ -> evicted(), cost, () -> nanos);
                if (random.nextBoolean()) {
                    transfer.responseStarted();
                }
                ticket = scheduler.ledger().open(client, demand, transfer);
                ticket.onDequeued = this::dequeued;
            }

            private Demand randomDemand() {
                if (client.kind() == ClientIdentity.Kind.UNVERIFIED) {
                    return Demand.REQUEST_WITH_DATA;
                }
                return switch (client.user() == null ? -1 : random.nextInt(12)) {
                    case 0 -> Demand.GRPC_UPLOAD;
                    case 1 -> Demand.WATCHER;
                    case 2 -> new Demand(2, Holding.NOTHING, new TenantId(new UUID(0, random.nextInt(2))));
                    default -> Demand.REQUEST;
                };
            }

            void ask(Holding holding) {
                asking = true;
                waitedTicks = 0;
                permitsBefore = ticket.running ? ticket.permits : 0;
                scheduler.request(ticket, holding);
                if (ticket.queued) {
                    scheduler.check(ticket);
                } else if (!ticket.granted) {
                    reached.add(Event.QUEUE_FULL);
                }
            }

            void tick() {
                if (ticket.queued) {
                    waitedTicks++;
                    scheduler.check(ticket);
                    require(
                            !ticket.queued || ticket.parked || waitedTicks < AdmissionScheduler.INTERVALS,
                            "a request waits no longer than the timeout");
                    if (!ticket.queued && !ticket.granted) {
                        reached.add(Event.TIMEOUT);
                    }
                } else if (asking && !ticket.granted) {
                    require(!client.equals(MODEST), "the modest user is never refused");
                    require(!ticket.parked, "a transfer that has begun is never refused");
                    close();
                } else if (ticket.transfer.isEvicted()) {
                    close();
                } else if (pauseTicks > 0) {
                    pause();
                } else {
                    work();
                }
            }

            private void work() {
                asking = false;
                if (ticket.isQuery()) {
                    reached.add(Event.QUERY_RAN);
                }
                if (pauses > 0 && !begun && random.nextInt(4) > 0 && !scheduler.mayBegin(ticket)) {
                    reached.add(Event.NO_ROOM_TO_BEGIN);
                    close();
                } else if (pauses > 0) {
                    begun = true;
                    pauses--;
                    ticket.transfer.startWait();
                    boolean parked = scheduler.park(ticket, bufferBytes);
                    // Transfers that are fast enough keep their permits, so they must be short for the modest user.
                    pauseTicks = parked || stalls ? random.nextInt(1, 60) : 1;
                    if (!parked) {
                        reached.add(Event.NO_ROOM_TO_PARK);
                    }
                } else if (!client.equals(MODEST) && !ticket.isQuery() && random.nextInt(10) == 0) {
                    ask(Holding.PART_OF_RESPONSE);
                } else {
                    close();
                }
            }

            private void pause() {
                ticket.transfer.addBytes(stalls ? 0 : 64 << 10);
                if (--pauseTicks == 0) {
                    ticket.transfer.endWait(0);
                    if (ticket.parked) {
                        reached.add(Event.RESUMED);
                        ticket.transfer.forgivePause();
                        ask(Holding.NOTHING);
                    }
                }
            }

            private void close() {
                open.remove(this);
                memory.release(CONNECTION_BYTES);
                scheduler.close(ticket);
            }

            private void dequeued() {
                Ticket other = Objects.requireNonNull(acting).ticket;
                if (!ticket.granted && other != ticket) {
                    reached.add(Event.DISPLACED_FROM_QUEUE);
                    require(
                            other.share == ticket.share && !other.address.equals(ticket.address),
                            "a request is displaced only for another address of its client");
                }
                if (!ticket.granted || ticket.isQuery()) {
                    return;
                }
                reached.add(permitsBefore > 0 ? Event.RESPONSE_GREW : Event.GRANTED_FROM_QUEUE);
                int heldBefore = ticket.share.permits - (ticket.permits - permitsBefore);
                for (Request rival : open) {
                    Share share = rival.ticket.share;
                    if (rival.ticket.queued && !rival.ticket.isQuery() && share.isOfUser()) {
                        require(share.permits >= heldBefore, "a permit goes to the client that has the fewest");
                    }
                }
            }

            private void evicted() {
                Share needy = Objects.requireNonNull(acting).ticket.share;
                String needyAddress = acting.ticket.address;
                reached.add(ticket.parked ? Event.PARKED_EVICTED : Event.RUNNING_EVICTED);
                require(needy.isOfUser() || !ticket.share.isOfUser(), "strangers end no transfer of a user");
                require(
                        !ticket.parked || ticket.share == needy || ticket.share.parkedBytes > needy.parkedBytes,
                        "a client takes no room from one that holds less");
                if (!ticket.parked || ticket.transfer.isBelow(AbortThreshold.PARKED)) {
                    require(stalls, "a transfer that keeps its rate does not count as stalled");
                    return;
                }
                reached.add(Event.DOMINANT_ADDRESS_EVICTED);
                Map<String, Long> held = new HashMap<>();
                for (Request request : open) {
                    if (request.ticket.parked && request.ticket.share == needy) {
                        held.merge(request.ticket.address, request.bufferBytes + CONNECTION_BYTES, Long::sum);
                    }
                }
                long ofVictim = held.getOrDefault(ticket.address, 0L);
                require(
                        ticket.share == needy
                                && ofVictim == Collections.max(held.values())
                                && ofVictim > 2 * held.getOrDefault(needyAddress, 0L),
                        "a transfer that has not stalled is ended only if its address dominates its client");
            }
        }
    }
}
