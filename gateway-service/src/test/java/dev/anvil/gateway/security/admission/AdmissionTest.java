package dev.anvil.gateway.security.admission;

import static dev.anvil.gateway.memory.LargeMemory.withPermits;
import static dev.anvil.gateway.security.admission.Admission.RESPONSE_BYTES_PER_PERMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AdmissionTest {
    private static final UserId USER = UserId.create();
    private static final UserId OTHER = UserId.create();
    private static final TenantId TENANT = new TenantId(new UUID(0, 1));
    private static final TenantId OTHER_TENANT = new TenantId(new UUID(0, 2));
    private static final TenantId THIRD_TENANT = new TenantId(new UUID(0, 3));
    private static final ClientIdentity ANONYMOUS = ClientIdentity.ANONYMOUS;
    private static final ClientIdentity UNVERIFIED = ClientIdentity.UNVERIFIED;
    private static final Duration SHORT = Duration.ofMillis(40);
    private static final Duration LONG = Duration.ofSeconds(30);

    private final AtomicLong nanos = new AtomicLong(1);

    /** A transfer that gives its permit back when it is ended. */
    private final class Upload {
        final SlowTransferDetector transfer;
        private final Admission.Permit permit;

        Upload(Function<SlowTransferDetector, Admission.Permit> admission) {
            this(admission, 0);
        }

        Upload(Function<SlowTransferDetector, Admission.Permit> admission, int connections) {
            transfer = new SlowTransferDetector(
                    MinRate.NONE, _ -> leave(), new ConnectionCost(0, connections), nanos::get);
            permit = admission.apply(transfer);
        }

        Upload receives(int bytes, int seconds) {
            transfer.startWait();
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
            transfer.endWait(bytes);
            return this;
        }

        void leave() {
            permit.close();
        }
    }

    private Upload upload(Admission admission, UserId user) {
        return new Upload(as(ClientIdentity.of(user), admission));
    }

    private Admission.Permit enter(Admission admission, UserId user, int count) {
        Demand.Holding holding = count > 1 ? Demand.Holding.REQUEST_DATA : Demand.Holding.NOTHING;
        return admission.enter(ClientIdentity.of(user), new Demand(count, holding, null), transfer());
    }

    /** Returns when the request waits. */
    private Thread waiting(Admission admission, UserId user, Runnable admitted) {
        return waiting(admission, user, 1, admitted);
    }

    private Thread waiting(Admission admission, UserId user, int count, Runnable admitted) {
        int before = admission.waiting();
        Thread thread = Thread.ofVirtual().start(() -> {
            Admission.Permit _ = enter(admission, user, count);
            admitted.run();
        });
        while (admission.waiting() == before && thread.isAlive()) {
            Thread.onSpinWait();
        }
        return thread;
    }

    @Test
    void refusesARequestWhenAllPermitsAreTaken() {
        Admission admission = admission(withPermits(3), 1_000, SHORT);
        Admission.Permit first = enter(admission, USER, 1);
        Admission.Permit second = enter(admission, USER, 2);
        assertThat(admission.permitsInUse()).isEqualTo(3);
        assertSlowDown(() -> enter(admission, USER, 1));
        first.close();
        first.close();
        second.close();
        assertThat(admission.permitsInUse()).isZero();
        enter(admission, USER, 100);
        assertThat(admission.permitsInUse()).isEqualTo(3);
        assertThat(admission.waiting()).isZero();
    }

    @Test
    void lastPermitsAreReservedForUsersWithFewPermits() {
        Admission admission = admission(withPermits(8), 1_000, SHORT);
        for (int i = 0; i < 7; i++) {
            enter(admission, USER, 1);
        }
        assertSlowDown(() -> enter(admission, USER, 1));
        enter(admission, OTHER, 1);
        assertThat(admission.permitsInUse()).isEqualTo(8);
    }

    /** Otherwise a request that waits for a second permit would block the first one for all others. */
    @Test
    void requestThatNeedsTwoPermitsIsAdmittedToTheLastOne() {
        Admission admission = admission(withPermits(2), 1_000, SHORT);
        Admission.Permit first = enter(admission, USER, 1);
        Admission.Permit second = enter(admission, USER, 2);
        assertSlowDown(() -> enter(admission, USER, 1));
        first.close();
        assertSlowDown(() -> enter(admission, USER, 1));
        second.close();
        assertThat(admission.permitsInUse()).isZero();
    }

    @Test
    void aQueryWaitsForAllItsPermitsWithoutDelayingOthers() throws InterruptedException {
        Admission admission = forQueries(8, 1, LONG);
        Admission.Permit request = enter(admission, USER, 1);
        Admission.Permit other = enter(admission, OTHER, 1);
        Thread query = Thread.ofVirtual().start(() -> enterQuery(admission, USER, TENANT));
        while (query.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        enter(admission, OTHER, 1).close();
        assertThat(admission.permitsInUse()).isEqualTo(2);
        other.close();
        assertThat(query.join(LONG)).isTrue();
        assertThat(admission.permitsInUse()).isEqualTo(7);
        request.close();
    }

    @Test
    void aQueryDoesNotWaitBehindRequestsThatHaveReachedTheirOwnLimit() {
        Admission admission = forQueries(16, 1, LONG);
        for (int i = 0; i < 8; i++) {
            admission.enter(ANONYMOUS, Demand.REQUEST, transfer());
        }
        Thread stranger = Thread.ofVirtual().start(() -> admission.enter(ANONYMOUS, Demand.REQUEST, transfer()));
        await().until(() -> admission.waiting() == 1);

        enterQuery(admission, USER, TENANT);

        assertThat(admission.waiting()).isEqualTo(1);
        stranger.interrupt();
    }

    @Test
    void unverifiedRequestsTakeNoPermitOfAnonymousOnes() {
        Admission admission = admission(withPermits(16), 1_000, SHORT);
        for (int i = 0; i < 4; i++) {
            admission.enter(UNVERIFIED, Demand.REQUEST_WITH_DATA, transfer());
        }
        assertSlowDown(() -> admission.enter(UNVERIFIED, Demand.REQUEST_WITH_DATA, transfer()));
        for (int i = 0; i < 8; i++) {
            admission.enter(ANONYMOUS, Demand.REQUEST, transfer());
        }
        assertThat(admission.permitsInUse()).isEqualTo(12);
    }

    @Test
    void unverifiedRequestsAtTheirLimitEndOnlyEachOther() {
        Admission admission = admission(withPermits(16), 1_000, SHORT);
        List<Upload> visitors = Stream.generate(() -> new Upload(as(ANONYMOUS, admission)).receives(1, 10))
                .limit(8)
                .toList();
        Upload form = new Upload(as(UNVERIFIED, admission)).receives(1, 2);

        admission.enter(UNVERIFIED, Demand.REQUEST_WITH_DATA, transfer());
        assertSlowDown(() -> admission.enter(UNVERIFIED, Demand.REQUEST_WITH_DATA, transfer()));

        assertThat(form.transfer.isEvicted()).isTrue();
        assertThat(visitors).noneMatch(visitor -> visitor.transfer.isEvicted());
    }

    @Test
    void aLargeResponseTakesFurtherPermitsUntilItsRequestEnds() {
        Admission admission = admission(withPermits(8), 1_000, SHORT);
        try (Admission.Permit permit = enter(admission, USER, 1)) {
            permit.reserveForResponse(RESPONSE_BYTES_PER_PERMIT);
            assertThat(admission.permitsInUse()).isEqualTo(1);
            permit.reserveForResponse(2L * RESPONSE_BYTES_PER_PERMIT + 1);
            assertThat(admission.permitsInUse()).isEqualTo(3);
            assertSlowDown(() -> permit.reserveForResponse(8L * RESPONSE_BYTES_PER_PERMIT));
        }
        assertThat(admission.permitsInUse()).isZero();
    }

    @Test
    void largeResponsesWaitNeitherForEachOtherNorBehindNewRequests() throws InterruptedException {
        Admission admission = admission(withPermits(2), 1_000, LONG);
        Admission.Permit first = enter(admission, USER, 1);
        Admission.Permit second = enter(admission, USER, 1);
        Thread newRequest = waiting(admission, USER, () -> {});
        Thread growing = Thread.ofVirtual().start(() -> first.reserveForResponse(RESPONSE_BYTES_PER_PERMIT + 1));
        await().until(() -> admission.waiting() == 2);

        assertSlowDown(() -> second.reserveForResponse(RESPONSE_BYTES_PER_PERMIT + 1));
        second.close();

        assertThat(growing.join(LONG)).isTrue();
        assertThat(admission.waiting()).isEqualTo(1);
        first.close();
        assertThat(newRequest.join(LONG)).isTrue();
    }

    @Test
    void aCancelledCallStopsWaiting() throws InterruptedException {
        Admission admission = admission(withPermits(1), 1_000, Duration.ofDays(1));
        enter(admission, USER, 1);
        Context.CancellableContext call = Context.ROOT.withCancellation();
        Thread thread = Thread.ofVirtual().start(call.wrap(() -> assertSlowDown(() -> enter(admission, USER, 1))));
        await().until(() -> admission.waiting() == 1);

        call.close();

        assertThat(thread.join(LONG)).isTrue();
        assertThat(admission.waiting()).isZero();
    }

    @Test
    void aQueryIsRefusedIfItsPermitsDoNotBecomeFree() {
        Admission admission = forQueries(8, 1, SHORT);
        enter(admission, USER, 1);
        enter(admission, OTHER, 1);
        assertSlowDown(() -> enterQuery(admission, USER, TENANT));
        assertThat(admission.permitsInUse()).isEqualTo(2);
    }

    @Test
    void onlyRequestsThatKeepDataCountForTheLimitOfWaitingUploads() {
        Admission admission = admission(withPermits(2), 1_000, LONG);
        enter(admission, USER, 2);
        List<Thread> waiters = List.of(
                waiting(admission, USER, () -> {}),
                waiting(admission, USER, () -> {}),
                waiting(admission, USER, Demand.GRPC_UPLOAD.permits(), () -> {}),
                waiting(admission, USER, Demand.GRPC_UPLOAD.permits(), () -> {}));
        assertThat(admission.waiting()).isEqualTo(4);
        assertSlowDown(() -> enter(admission, USER, Demand.GRPC_UPLOAD.permits()));
        assertThat(admission.waiting()).isEqualTo(4);
        waiters.forEach(Thread::interrupt);
    }

    @Test
    void waitingRequestGetsThePermitThatBecomesFree() throws InterruptedException {
        Admission admission = admission(withPermits(1), 1_000, LONG);
        Admission.Permit first = enter(admission, USER, 1);
        assertThat(admission.waiting()).isZero();
        Thread waiting = waiting(admission, USER, () -> {});
        assertThat(admission.permitsInUse()).isEqualTo(admission.limit());
        first.close();
        assertThat(waiting.join(LONG)).isTrue();
        assertThat(admission.permitsInUse()).isEqualTo(1);
        assertThat(admission.waiting()).isZero();
    }

    @Test
    void freePermitGoesToTheUserWithTheFewestPermits() throws InterruptedException {
        Admission admission = admission(withPermits(3), 1_000, LONG);
        Admission.Permit first = enter(admission, USER, 1);
        Admission.Permit second = enter(admission, USER, 1);
        enter(admission, USER, 1);
        Queue<UserId> admitted = new ConcurrentLinkedQueue<>();
        Thread same = waiting(admission, USER, () -> admitted.add(USER));
        Thread other = waiting(admission, OTHER, () -> admitted.add(OTHER));
        first.close();
        assertThat(other.join(LONG)).isTrue();
        assertThat(admitted).containsExactly(OTHER);
        second.close();
        assertThat(same.join(LONG)).isTrue();
        assertThat(admitted).containsExactly(OTHER, USER);
    }

    @Test
    void amongUsersWithEquallyManyPermitsTheFirstToWaitIsServed() throws InterruptedException {
        Admission admission = admission(withPermits(1), 1_000, LONG);
        Admission.Permit only = enter(admission, USER, 1);
        List<UserId> users = Stream.generate(UserId::create).limit(8).toList();
        List<Thread> threads = new ArrayList<>();
        Queue<UserId> admitted = new ConcurrentLinkedQueue<>();
        for (UserId user : users) {
            threads.add(waiting(admission, user, () -> admitted.add(user)));
        }
        only.close();
        assertThat(threads.getFirst().join(LONG)).isTrue();
        assertThat(admitted).containsExactly(users.getFirst());
        threads.forEach(Thread::interrupt);
    }

    @Test
    void anonymousRequestsLeaveHalfOfThePermits() {
        Admission admission = admission(withPermits(4), 1_000, SHORT);
        admission.enter(ANONYMOUS, Demand.REQUEST, transfer());
        Admission.Permit second = admission.enter(ANONYMOUS, Demand.REQUEST, transfer());
        assertSlowDown(() -> admission.enter(ANONYMOUS, Demand.REQUEST, transfer()));
        enter(admission, USER, 2);
        second.close();
        admission.enter(ANONYMOUS, Demand.REQUEST, transfer());
        assertThat(admission.permitsInUse()).isEqualTo(4);
    }

    @Test
    void slowestAnonymousTransferIsEndedBeforeSignedOnes() {
        Admission admission = admission(withPermits(2), 1_000, SHORT);
        Upload anonymous = new Upload(as(ANONYMOUS, admission)).receives(100, 10);
        Upload signed = upload(admission, USER).receives(10, 10);
        enter(admission, USER, 1);
        assertThat(anonymous.transfer.isEvicted()).isTrue();
        assertThat(signed.transfer.isEvicted()).isFalse();
        // Anonymous requests end no signed ones.
        assertSlowDown(() -> admission.enter(ANONYMOUS, Demand.REQUEST, transfer()));
        assertThat(signed.transfer.isEvicted()).isFalse();
    }

    @Test
    void slowestSignedTransferIsEndedIfAllPermitsAreTaken() {
        Admission admission = admission(withPermits(4), 1_000, SHORT);
        Upload slow = upload(admission, USER).receives(1_000, 10);
        Upload slowest = upload(admission, USER).receives(10, 10);
        Upload mobile = upload(admission, OTHER).receives(500_000, 10);
        Upload fresh = upload(admission, OTHER).receives(0, 4);

        enter(admission, USER, 1);
        assertThat(slowest.transfer.isEvicted()).isTrue();
        assertThat(slow.transfer.isEvicted()).isFalse();
        enter(admission, OTHER, 1);
        assertThat(slow.transfer.isEvicted()).isTrue();
        assertSlowDown(() -> enter(admission, OTHER, 1));
        assertThat(mobile.transfer.isEvicted()).isFalse();
        assertThat(fresh.transfer.isEvicted()).isFalse();
    }

    @Test
    void aSearchLooksAtALimitedNumberOfTransfersAndTheNextOneContinues() {
        int transfers = 3 * EvictionRule.MAX_SEARCHED;
        var scheduler = new AdmissionScheduler(withPermits(transfers), 1_000, 1, nanos::get);
        List<Ticket> tickets = Stream.generate(
                        () -> scheduler.ledger().open(ClientIdentity.of(UserId.create()), Demand.REQUEST, transfer()))
                .limit(transfers + 1)
                .toList();
        tickets.forEach(ticket -> scheduler.request(ticket, Demand.Holding.NOTHING));
        SlowTransferDetector stalled = tickets.get(transfers - 1).transfer;
        stalled.startWait();
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));

        scheduler.check(tickets.getLast());
        scheduler.check(tickets.getLast());
        assertThat(stalled.isEvicted()).isFalse();
        scheduler.check(tickets.getLast());
        assertThat(stalled.isEvicted()).isTrue();
    }

    @Test
    void aGatewayThatReleasesNoPermitForFiveSecondsHasAProblem() {
        Admission admission = admission(withPermits(1), 1_000, SHORT);
        Admission.Permit only = enter(admission, USER, 1);
        assertSlowDown(() -> enter(admission, OTHER, 1));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(4));
        assertThat(admission.problem()).isEmpty();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(admission.problem()).isPresent();
        only.close();
        enter(admission, OTHER, 1);
        assertThat(admission.problem()).isEmpty();
    }

    @Test
    void noTransferIsEndedWhileThereAreFreePermits() {
        Admission admission = admission(withPermits(3), 1_000, SHORT);
        Upload slow = upload(admission, USER).receives(1, 50);
        enter(admission, OTHER, 2);
        assertThat(slow.transfer.isEvicted()).isFalse();
    }

    @Test
    void healthyTransfersAreNotEndedForOtherUsers() {
        Admission admission = admission(withPermits(4), 1_000, SHORT);
        List<Upload> uploads = Stream.generate(() -> upload(admission, USER).receives(500_000, 10))
                .limit(4)
                .toList();

        assertSlowDown(() -> enter(admission, OTHER, 1));

        assertThat(uploads).noneMatch(upload -> upload.transfer.isEvicted());
    }

    @Test
    void aParkedTransferCostsWhatItHoldsAndIsNeverRefused() throws InterruptedException {
        ClientMemory memory = withPermits(1);
        Admission admission = admission(memory, 1_000, SHORT);
        Upload paused = upload(admission, USER);
        assertThat(paused.permit.park(1_000)).isTrue();
        assertThat(memory.usedBytes()).isEqualTo(1_000);
        paused.receives(0, 600);

        Admission.Permit other = enter(admission, USER, 1);
        Thread resuming = Thread.ofVirtual().start(paused.permit::resume);
        assertThat(resuming.join(SHORT.multipliedBy(3))).isFalse();
        other.close();
        assertThat(resuming.join(LONG)).isTrue();

        assertSlowDown(() -> enter(admission, OTHER, 1));
        assertThat(paused.transfer.isEvicted()).isFalse();
        paused.leave();
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void aCrowdOfOneUserLeavesSpareCapacityAndPermits() {
        ClientMemory memory = new ClientMemory(120 << 20, 4, 20);
        Admission admission = admission(memory, 1_000, SHORT);
        List<Upload> crowd = fillSpareCapacity(admission);

        assertThat(crowd).hasSizeBetween(80, 100).noneMatch(upload -> upload.transfer.isEvicted());
        assertThat(admission.limit()).isEqualTo(4);
        Admission.Permit other = enter(admission, OTHER, 1);
        other.requireSpareCapacity();
        assertThat(other.park(1 << 20)).isTrue();

        other.close();
        crowd.forEach(Upload::leave);
        assertThat(memory.usedBytes()).isZero();
        assertThat(admission.limit()).isEqualTo(20);
    }

    @Test
    void aPausedTransferIsEndedOnlyIfThereIsNoRoom() {
        Admission admission = admission(new ClientMemory(120 << 20, 4, 20), 1_000, SHORT);
        Upload paused = upload(admission, USER);
        assertThat(paused.permit.park(1 << 20)).isTrue();
        paused.receives(0, 600);

        enter(admission, USER, 1).requireSpareCapacity();
        assertThat(paused.transfer.isEvicted()).isFalse();

        assertThat(fillSpareCapacity(admission)).noneMatch(upload -> upload.transfer.isEvicted());
        assertThat(paused.transfer.isEvicted()).isTrue();
    }

    @Test
    void aStalledTransferMakesRoomForOneThatHasToBeParked() {
        Admission admission = admission(withPermits(4), 3, SHORT);
        Upload stalled = new Upload(as(ANONYMOUS, admission), 1);
        assertThat(stalled.receives(0, 600).permit.park(0)).isTrue();

        var _ = parkAll(as(ANONYMOUS, admission));

        assertThat(stalled.transfer.isEvicted()).isTrue();
        assertThat(parkAll(as(ANONYMOUS, admission))).isOne();
    }

    @Test
    void aCrowdDoesNotEndThePausedTransfersOfOthers() {
        Admission admission = admission(new ClientMemory(120 << 20, 4, 20), 1_000, SHORT);
        List<Upload> paused = List.of(upload(admission, OTHER), new Upload(as(ANONYMOUS, admission)));
        assertThat(paused).allMatch(upload -> upload.receives(0, 600).permit.park(1 << 20));

        fillSpareCapacity(admission);

        assertThat(paused).noneMatch(upload -> upload.transfer.isEvicted());
    }

    @Test
    void aCrowdLeavesConnectionsToOtherUsers() {
        Admission admission = admission(withPermits(4), 3_000, SHORT);

        assertThat(parkAll(as(ANONYMOUS, admission))).isBetween(750, 900);
        assertThat(parkAll(as(ClientIdentity.of(USER), admission))).isGreaterThan(100);
        assertThat(parkAll(as(ClientIdentity.of(OTHER), admission))).isPositive();
    }

    @Test
    void aLargeGatewayDoesNotParkMoreUploadsThanDrivesAccept() {
        Admission admission = admission(withPermits(4), 600_000, SHORT);

        assertThat(parkAll(as(ClientIdentity.of(USER), admission))).isBetween(3_000, 4_096);
    }

    /** Returns how many transfers without buffers can be parked. */
    private int parkAll(Function<SlowTransferDetector, Admission.Permit> admission) {
        for (int parked = 0; ; parked++) {
            Upload upload = new Upload(admission, 1);
            if (!upload.permit.park(0)) {
                upload.leave();
                return parked;
            }
        }
    }

    @Test
    void aNewRequestDoesNotWaitBehindAllTransfersThatContinue() throws InterruptedException {
        Admission admission = admission(withPermits(1), 1_000, LONG);
        List<Thread> crowd = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Admission.Permit permit = enter(admission, USER, 1);
            assertThat(permit.park(0)).isTrue();
            crowd.add(Thread.ofVirtual().unstarted(() -> {
                permit.resume();
                permit.close();
            }));
        }
        Admission.Permit running = enter(admission, USER, 1);
        crowd.forEach(Thread::start);
        await().until(() -> admission.waiting() > 0
                && crowd.stream().noneMatch(thread -> thread.getState() == Thread.State.RUNNABLE));
        int before = admission.waiting();
        var request = CompletableFuture.supplyAsync(() -> enter(admission, USER, 1), Thread::startVirtualThread);
        await().until(() -> admission.waiting() > before);

        running.close();

        try (Admission.Permit _ = request.join()) {
            assertThat(admission.parked()).isEqualTo(19);
        }
        for (Thread thread : crowd) {
            assertThat(thread.join(LONG)).isTrue();
        }
    }

    @Test
    void aCrowdCostsOtherUsersTheirLargeBuffersOnlyIfTheyFormOneToo() {
        Admission admission = admission(new ClientMemory(120 << 20, 4, 20), 1_000, SHORT);
        Admission.Permit inCrowd = fillSpareCapacity(admission).getFirst().permit;
        Admission.Permit other = enter(admission, OTHER, 1);
        assertThat(List.of(inCrowd.isUnderMemoryPressure(), inCrowd.isUnderUploadPressure()))
                .containsOnly(true);
        assertThat(List.of(other.isUnderMemoryPressure(), other.isUnderUploadPressure()))
                .containsOnly(false);

        List<Upload> manyUsers = new ArrayList<>();
        while (manyUsers.size() < 16) {
            manyUsers.add(upload(admission, UserId.create()));
            assertThat(manyUsers.getLast().permit.park(0)).isTrue();
        }
        assertThat(other.isUnderMemoryPressure()).isTrue();

        manyUsers.forEach(Upload::leave);
        assertThat(other.isUnderMemoryPressure()).isFalse();
    }

    @Test
    void aBurstOfQueuedRequestsLeavesATransferItsRoom() {
        ClientMemory memory = new ClientMemory(120 << 20, 1, 1);
        Admission admission = admission(memory, 1_000, LONG);
        Admission.Permit transfer = enter(admission, USER, 1);
        ConnectionCost burst = new ConnectionCost(memory.spareBytes(), 1);
        memory.charge(burst.bytes());
        var queued = CompletableFuture.supplyAsync(
                () -> admission.enter(
                        ClientIdentity.of(OTHER),
                        Demand.REQUEST,
                        admission.transfer(SlowTransferDetector.Connection.NONE, burst)),
                Thread::startVirtualThread);
        await().until(() -> admission.waiting() == 1);

        assertThat(transfer.park(1 << 20)).isTrue();

        queued.join().close();
    }

    @Test
    void theCrowdOfALinkLeavesSpareCapacityToItsSigner() {
        Admission admission = admission(new ClientMemory(120 << 20, 4, 20), 1_000, SHORT);
        List<Upload> crowd = fillSpareCapacity(admission, ClientIdentity.presignedBy(USER));

        for (int i = 0; i < 5; i++) {
            Admission.Permit own = enter(admission, USER, 1);
            own.requireSpareCapacity();
            assertThat(own.park(1 << 20)).isTrue();
        }
        assertThat(crowd).hasSizeBetween(80, 100).noneMatch(upload -> upload.transfer.isEvicted());
    }

    static Stream<ClientIdentity> clients() {
        return Stream.of(ANONYMOUS, ClientIdentity.presignedBy(USER), ClientIdentity.of(USER));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void roomIsTakenFromTheAddressThatHoldsMostOnlyWhenItIsNeeded(ClientIdentity client) {
        Admission admission = admission(new ClientMemory(120 << 20, 4, 20), 1_000, SHORT);
        Upload bystander = new Upload(as(client.from("192.0.2.3"), admission));
        assertThat(bystander.receives(0, 5).permit.park(1 << 20)).isTrue();
        List<Upload> crowd = fillSpareCapacity(admission, client.from("192.0.2.1"));
        assertThat(crowd).hasSizeGreaterThan(75);

        for (int i = 0; i < 25; i++) {
            Upload visitor = new Upload(as(client.from("192.0.2.2"), admission));
            visitor.permit.requireSpareCapacity();
            if (i < 3) {
                assertThat(crowd).noneMatch(upload -> upload.transfer.isEvicted());
            }
            // An attempt that fails ends a transfer of the crowd, so that the next one finds room.
            if (!visitor.permit.park(1 << 20)) {
                assertThat(visitor.permit.park(1 << 20)).isTrue();
            }
        }

        assertThat(crowd).filteredOn(upload -> upload.transfer.isEvicted()).hasSizeBetween(1, 25);
        assertThat(bystander.transfer.isEvicted()).isFalse();
        assertSlowDown(new Upload(as(client.from("192.0.2.1"), admission)).permit::requireSpareCapacity);
    }

    @Test
    void aCrowdFromManyAddressesEndsNoneOfItsTransfersAndGetsNoMoreCapacity() {
        Admission admission = admission(new ClientMemory(120 << 20, 4, 20), 1_000, SHORT);
        List<Upload> oneAddress = fillSpareCapacity(admission, ANONYMOUS.from("192.0.2.1"));
        oneAddress.forEach(Upload::leave);

        List<Upload> crowd = fillSpareCapacity(admission, number -> ANONYMOUS.from("192.0.2." + number));

        assertThat(crowd).hasSameSizeAs(oneAddress).noneMatch(upload -> upload.transfer.isEvicted());
    }

    @Test
    void theStalledTransfersOfTheAddressThatHoldsMostAreEndedFirst() {
        Admission admission = admission(new ClientMemory(120 << 20, 4, 20), 1_000, SHORT);
        Upload paused = new Upload(as(ANONYMOUS.from("192.0.2.3"), admission));
        assertThat(paused.permit.park(1 << 20)).isTrue();
        List<Upload> crowd = fillSpareCapacity(admission, ANONYMOUS.from("192.0.2.1"));
        paused.receives(0, 600);
        crowd.getFirst().receives(0, 60);

        new Upload(as(ANONYMOUS.from("192.0.2.2"), admission)).permit.requireSpareCapacity();

        assertThat(crowd.getFirst().transfer.isEvicted()).isTrue();
        assertThat(paused.transfer.isEvicted()).isFalse();
    }

    @Test
    void addressesTakeTurnsAndTheLongestQueueMakesWay() {
        var scheduler = new AdmissionScheduler(withPermits(4), 1_000, 1, nanos::get);
        Function<String, Ticket> request = address -> {
            Ticket ticket = scheduler.ledger().open(ANONYMOUS.from(address), Demand.REQUEST_WITH_DATA, transfer());
            scheduler.request(ticket, Demand.Holding.REQUEST_DATA);
            return ticket;
        };
        List<Ticket> flood =
                Stream.generate(() -> request.apply("192.0.2.1")).limit(7).toList();
        assertThat(flood).map(ticket -> ticket.queued).containsExactly(false, false, true, true, true, true, false);

        Ticket visitor = request.apply("192.0.2.2");
        assertThat(flood).map(ticket -> ticket.queued).containsExactly(false, false, true, true, true, false, false);
        scheduler.close(flood.get(0));
        scheduler.close(flood.get(1));

        assertThat(List.of(flood.get(2), visitor)).allMatch(ticket -> ticket.running);
    }

    @Test
    void anIpv6NetworkIsOneAddress() {
        assertThat(ANONYMOUS.from("2001:db8:0:1:2:3:4:5"))
                .isEqualTo(ANONYMOUS.from("2001:DB8:0:1::9%nowhere"))
                .isNotEqualTo(ANONYMOUS.from("2001:db8:0:2:2:3:4:5"));
        assertThat(ANONYMOUS.from("::ffff:192.0.2.1"))
                .isEqualTo(ANONYMOUS.from("192.0.2.1"))
                .isNotEqualTo(ANONYMOUS.from("::ffff:192.0.2.2"));
    }

    private List<Upload> fillSpareCapacity(Admission admission) {
        return fillSpareCapacity(admission, ClientIdentity.of(USER));
    }

    private List<Upload> fillSpareCapacity(Admission admission, ClientIdentity client) {
        return fillSpareCapacity(admission, _ -> client);
    }

    /** Parks healthy transfers until one is refused, which then ends. */
    private List<Upload> fillSpareCapacity(Admission admission, IntFunction<ClientIdentity> clients) {
        List<Upload> crowd = new ArrayList<>();
        assertSlowDown(() -> {
            while (true) {
                crowd.add(new Upload(as(clients.apply(crowd.size()), admission)).receives(100_000, 10));
                crowd.getLast().permit.requireSpareCapacity();
                assertThat(crowd.getLast().permit.park(1 << 20)).isTrue();
            }
        });
        crowd.getLast().leave();
        return crowd;
    }

    @Test
    void rateExcludesDelaysOfTheGateway() {
        SlowTransferDetector transfer = new SlowTransferDetector(
                new MinRate(1_000, Duration.ofSeconds(5)), SlowTransferDetector.Connection.NONE, nanos::get);
        transfer.startWait();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(4));
        transfer.endWait(1);
        assertThat(transfer.isTooSlow()).isFalse();
        // Simulates a delay on the gateway.
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(100));
        assertThat(transfer.isTooSlow()).isFalse();
        transfer.startWait();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
        transfer.endWait(1);
        assertThat(transfer.isTooSlow()).isTrue();
        transfer.startWait();
        transfer.endWait(10_000);
        assertThat(transfer.isTooSlow()).isFalse();
    }

    @Test
    void downloadIsNotStalledUntilItCouldHaveEmptiedItsSocket() {
        var transfer = new SlowTransferDetector(MinRate.NONE, SlowTransferDetector.Connection.NONE, nanos::get);
        transfer.responseStarted();
        transfer.setSocketBytes(400 << 10);
        transfer.addBytes(1 << 30);
        transfer.setSocketBytes(1);
        transfer.addBytes(1);
        transfer.startWait();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(110));
        assertThat(transfer.isBelow(AbortThreshold.PARKED)).isFalse();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(10));
        assertThat(transfer.isBelow(AbortThreshold.PARKED)).isTrue();
    }

    @Test
    void waitThatTheGatewayEndsLateDoesNotCountAgainstTheClient() {
        var transfer = new SlowTransferDetector(MinRate.NONE, SlowTransferDetector.Connection.NONE, nanos::get);
        transfer.startWait();
        transfer.limitWait(TimeUnit.SECONDS.toNanos(1));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(60));
        transfer.limitWait(Long.MAX_VALUE);
        assertThat(transfer.isBelow(AbortThreshold.ANONYMOUS)).isFalse();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
        assertThat(transfer.isBelow(AbortThreshold.ANONYMOUS)).isTrue();
    }

    @Test
    void slowTransferIsDetectedAfterAFastStart() {
        SlowTransferDetector transfer = new SlowTransferDetector(
                new MinRate(1_000, Duration.ofSeconds(5)), SlowTransferDetector.Connection.NONE, nanos::get);
        transfer.startWait();
        transfer.endWait(1 << 30);
        transfer.startWait();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(6));
        assertThat(transfer.isTooSlow()).isTrue();
    }

    @Test
    void waitingTransferThatReportsProgressIsNotSlow() {
        Admission admission = admission(withPermits(1), 1_000, SHORT);
        Upload upload = upload(admission, USER);
        upload.transfer.startWait();
        for (int second = 0; second < 20; second++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            upload.transfer.addBytes(300_000);
        }
        assertSlowDown(() -> enter(admission, OTHER, 1));
        assertThat(upload.transfer.isEvicted()).isFalse();
    }

    @Test
    void aTenantCanRunHalfOfTheQueries() {
        var admission = forQueries(100, 5, SHORT);
        enterQuery(admission, USER, TENANT);
        var second = enterQuery(admission, USER, TENANT);
        assertSlowDown(() -> enterQuery(admission, UserId.create(), TENANT));
        enterQuery(admission, OTHER, OTHER_TENANT);
        enterQuery(admission, OTHER, OTHER_TENANT);
        assertSlowDown(() -> enterQuery(admission, OTHER, OTHER_TENANT));
        second.close();
        enterQuery(admission, USER, TENANT);
        enterQuery(admission, UserId.create(), THIRD_TENANT);
        assertSlowDown(() -> enterQuery(admission, UserId.create(), THIRD_TENANT));
    }

    @Test
    void aTenantCanRunTheOnlyQuery() {
        var admission = forQueries(100, 1, SHORT);
        var permit = enterQuery(admission, USER, TENANT);
        assertSlowDown(() -> enterQuery(admission, OTHER, OTHER_TENANT));
        permit.close();
        enterQuery(admission, OTHER, OTHER_TENANT);
    }

    @Test
    void theTenantWithTheFewestQueriesStartsWhenAQueryEnds() {
        var admission = forQueries(100, 4, LONG);
        var ending = enterQuery(admission, USER, TENANT);
        enterQuery(admission, USER, TENANT);
        enterQuery(admission, OTHER, OTHER_TENANT);
        enterQuery(admission, OTHER, OTHER_TENANT);
        var earlier =
                CompletableFuture.supplyAsync(() -> enterQuery(admission, USER, TENANT), Thread::startVirtualThread);
        await().until(() -> admission.waiting() == 1);
        var later = CompletableFuture.supplyAsync(
                () -> enterQuery(admission, UserId.create(), THIRD_TENANT), Thread::startVirtualThread);
        await().until(() -> admission.waiting() == 2);

        ending.close();

        assertThat(later).succeedsWithin(LONG);
        assertThat(earlier).isNotDone();
        later.join().close();
        assertThat(earlier).succeedsWithin(LONG);
    }

    @Test
    void anUserWithAQueryLeavesTheReservedPermitsToOthers() {
        var admission = forQueries(8, 1, SHORT);
        enter(admission, USER, 1);
        enterQuery(admission, USER, TENANT);
        assertSlowDown(() -> enter(admission, USER, 1));
        enter(admission, OTHER, 1);
    }

    private Admission admission(ClientMemory memory, int maxConnections, Duration timeout) {
        return new Admission(memory, maxConnections, timeout, MinRate.NONE, nanos::get);
    }

    private Admission.Permit enterQuery(Admission admission, UserId user, TenantId tenant) {
        return admission.enter(ClientIdentity.of(user), new Demand(6, Demand.Holding.NOTHING, tenant), transfer());
    }

    private static Function<SlowTransferDetector, Admission.Permit> as(ClientIdentity client, Admission admission) {
        return transfer -> admission.enter(client, Demand.REQUEST, transfer);
    }

    private Admission forQueries(int permits, int queries, Duration timeout) {
        return new Admission(withPermits(permits), 1_000, timeout, MinRate.NONE, nanos::get, queries);
    }

    private SlowTransferDetector transfer() {
        return new SlowTransferDetector(MinRate.NONE, SlowTransferDetector.Connection.NONE, nanos::get);
    }

    private static void assertSlowDown(ThrowingCallable entering) {
        assertThatThrownBy(entering)
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(S3ErrorCode.SLOW_DOWN));
    }
}
