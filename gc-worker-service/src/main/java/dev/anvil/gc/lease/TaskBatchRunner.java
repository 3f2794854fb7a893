package dev.anvil.gc.lease;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes a batch of tasks. Each task has its own lease, failure and outcome: losing one lease does not stop the
 * others, and after a failure the tasks are repeated one by one.
 */
final class TaskBatchRunner {
    private static final Logger LOG = LoggerFactory.getLogger(TaskBatchRunner.class);

    private final TaskBatchHandler handler;
    private final LeaseRenewer renewer;
    private final TaskOutcomeReporter reporter;
    private final BiConsumer<Task, String> onEnded;

    /** @param onEnded receives the outcome of every task once */
    TaskBatchRunner(
            TaskBatchHandler handler,
            LeaseRenewer renewer,
            TaskOutcomeReporter reporter,
            BiConsumer<Task, String> onEnded) {
        this.handler = handler;
        this.renewer = renewer;
        this.reporter = reporter;
        this.onEnded = onEnded;
    }

    void perform(List<Task> tasks) {
        Thread thread = Thread.currentThread();
        AtomicInteger heldLeases = new AtomicInteger(tasks.size());
        Map<Task, HeldLease> leases = new LinkedHashMap<>();
        for (Task task : tasks) {
            leases.put(task, renewer.keep(task, () -> {
                if (heldLeases.decrementAndGet() == 0) {
                    thread.interrupt();
                }
            }));
        }
        try {
            handle(leases);
        } finally {
            leases.values().forEach(renewer::release);
        }
    }

    private void handle(Map<Task, HeldLease> leases) {
        Map<Task, TaskOutcome> outcomes;
        try {
            outcomes = handler.handle(new LinkedHashMap<>(leases));
        } catch (LeaseLostException | InterruptedException _) {
            leases.keySet().forEach(task -> onEnded.accept(task, TaskOutcomeReporter.LOST));
            return;
        } catch (RuntimeException e) {
            // If the service is unavailable, repeating the tasks one by one would only take longer.
            if (leases.size() > 1 && !TaskOutcomeReporter.isUnavailable(e)) {
                LOG.info("Batch of {} tasks failed; running them one by one: {}", leases.size(), e.getMessage());
                leases.forEach(this::handleAlone);
            } else {
                LOG.warn("{} failed", leases.size() == 1 ? leases.keySet() : leases.size() + " tasks", e);
                leases.forEach((task, lease) -> onEnded.accept(task, reporter.fail(task, lease, e)));
            }
            return;
        }
        finish(leases, outcomes);
    }

    private void handleAlone(Task task, HeldLease lease) {
        if (lease.isHeld()) {
            handle(Map.of(task, lease));
        } else {
            onEnded.accept(task, TaskOutcomeReporter.LOST);
        }
    }

    private void finish(Map<Task, HeldLease> leases, Map<Task, TaskOutcome> outcomes) {
        List<Task> done = new ArrayList<>();
        leases.forEach((task, lease) -> {
            TaskOutcome outcome = outcomes.get(task);
            if (outcome == null) {
                onEnded.accept(
                        task, reporter.fail(task, lease, new IllegalStateException("the handler reported no outcome")));
            } else if (outcome instanceof TaskOutcome.Done && lease.isHeld()) {
                done.add(task);
            } else {
                onEnded.accept(task, reporter.report(task, lease, outcome));
            }
        });
        if (!done.isEmpty()) {
            List<String> results = reporter.done(done);
            for (int i = 0; i < done.size(); i++) {
                onEnded.accept(done.get(i), results.get(i));
            }
        }
    }
}
