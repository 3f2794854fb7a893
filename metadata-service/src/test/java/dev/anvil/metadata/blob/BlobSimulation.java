package dev.anvil.metadata.blob;

import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.history.ChangeExecutor;
import dev.anvil.metadata.history.ChangeRequest;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/**
 * Runs actors on the real catalogue and on simulated drives that store only ids. The seed determines the order of their
 * steps, as for the processes of the model in docs/models. An actor may pause for any time, or never continue, which is
 * a crash.
 */
final class BlobSimulation {
    /** The rule that is disabled, to check that the test detects it. */
    enum DisabledRule {
        NOTHING,
        COMMIT_AGE,
        SWEEP_AGE,
        SILENCE
    }

    /** One step of an actor. The steps that follow from it are put in front of the remaining ones. */
    interface Step {
        void run(Deque<Step> rest);
    }

    private static final int STEPS = 110;

    private final RegionalCatalogue catalogue;
    private final SimulationState state;
    private final Random random;
    private final Writers writers;
    private final Uploaders uploaders;
    private final Workers workers;
    private final List<Deque<Step>> actors = new ArrayList<>();

    BlobSimulation(RegionalCatalogue catalogue, Random random, DisabledRule disabled) {
        this.state = new SimulationState(catalogue, random, disabled);
        this.catalogue = catalogue;
        this.random = random;
        this.writers = new Writers(state);
        this.uploaders = new Uploaders(state, writers);
        this.workers = new Workers(state);
    }

    /** Returns what was lost of the data that a version or part needs. Empty: nothing. */
    Optional<String> run() {
        for (int step = 0; step < STEPS; step++) {
            if (actors.size() < 6) {
                actors.add(new ArrayDeque<>(List.of(newActor())));
            }
            Deque<Step> actor = actors.get(random.nextInt(actors.size()));
            actor.removeFirst().run(actor);
            if (actor.isEmpty() || random.nextInt(40) == 0) {
                actors.remove(actor);
            }
            state.change();
            Optional<String> lost = state.lost();
            if (lost.isPresent()) {
                return Optional.of("after step " + step + ", " + lost.get());
            }
        }
        return Optional.empty();
    }

    /** Returns the number of blobs for which a commit was sent. */
    int committed() {
        return state.committedBlobs();
    }

    /** Returns the number of completed uploads. */
    int completed() {
        return uploaders.completed();
    }

    /** Takes references to the blobs of deleted objects, while the history may expire between its steps. */
    private void undelete(Deque<Step> rest) {
        ChangeExecutor changes = new ChangeExecutor(catalogue.database, RegionalCatalogue.RULES, Optional.empty());
        BucketId bucket = state.bucket();
        UUID change = changes.start(ChangeRequest.undelete(bucket, null, "", false), null);
        rest.add(_ -> changes.await(bucket, change, Duration.ofMillis(1)));
        rest.add(_ -> changes.await(bucket, change, Duration.ofSeconds(10)));
    }

    private Step newActor() {
        return switch (random.nextInt(18)) {
            case 0, 1, 2 -> writers::put;
            case 3 -> writers::copy;
            case 4, 5 -> writers::delete;
            case 6 -> workers::reclaim;
            case 7 -> workers::repair;
            case 8 -> uploaders::begin;
            case 9, 10 -> uploaders::part;
            case 11 -> uploaders::complete;
            case 12 -> uploaders::abort;
            case 13, 14 -> _ -> catalogue.expireHistory();
            case 15 -> this::undelete;
            default -> workers::sweep;
        };
    }
}
