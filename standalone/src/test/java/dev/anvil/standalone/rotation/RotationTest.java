package dev.anvil.standalone.rotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.standalone.setting.EnvironmentSecrets;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes with real files. Each has the first secret in a variable, which is never updated. */
class RotationTest {
    private static final String OLD = "0a".repeat(32);
    private static final int NODES = 3;
    private static final int CHANGES = 3 * NODES;

    private final Random random = Seed.random();
    private final List<DataFolder> folders = new ArrayList<>();
    private final List<Rotation.Node> nodes = new ArrayList<>();
    private SecretKind kind = SecretKind.CLUSTER_SECRET;
    private int changesUntilEvent;
    private Event event = () -> {};

    @TempDir
    private Path root;

    private interface Event {
        void happen() throws IOException, InterruptedException;
    }

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER_SECRET", "ENCRYPTION_KEY"})
    void anyNodeFinishesARotationAfterACrashAtAnyStep(SecretKind rotated) throws Exception {
        kind = rotated;
        for (int changes = 1; changes <= CHANGES; changes++) {
            createCluster();
            crashAfter(changes);
            assertThatThrownBy(() -> rotateOn(0)).hasMessageContaining("repeat the command");
            String begun = stored(0).values().stream()
                    .filter(value -> !value.equals(OLD))
                    .findAny()
                    .orElseThrow();
            startAll();
            assertThat(new Rotation(nodes, stored(NODES - 1), true, random).wasInUse())
                    .isEqualTo(changes > NODES && changes < CHANGES);

            rotateOn(NODES - 1);

            assertFinished();
            if (changes >= NODES && changes < CHANGES) {
                assertThat(stored(0).current()).isEqualTo(begun);
            }
        }
    }

    @Test
    void secondCommandInTheMiddleOfTheFirstDoesNoHarm() throws Exception {
        for (int changes = 1; changes <= CHANGES; changes++) {
            for (int changesOfSecond : new int[] {1, NODES, NODES + 1, 2 * NODES + 1}) {
                createCluster();
                Rotation second = new Rotation(nodes, stored(1), true, random);
                changesUntilEvent = changes;
                event = () -> {
                    crashAfter(changesOfSecond);
                    attempt(() -> run(second));
                    changesUntilEvent = 0;
                };
                attempt(() -> rotateOn(0));

                rotateOn(NODES - 1);

                assertFinished();
            }
        }
    }

    @Test
    void secretOfAVariableReachesTheDiskOnlyOnRequest() throws Exception {
        createCluster();
        assertThatThrownBy(() -> new Rotation(nodes, stored(0), false, random))
                .hasMessageContainingAll("node-0", "ANVIL_CLUSTER_SECRET", "--store");
        assertThat(folders.getFirst().secrets()).content().doesNotContain(OLD);
    }

    @Test
    void nodeThatMissedARotationIsNamed() throws Exception {
        createCluster();
        run(new Rotation(List.of(nodeOf(folders.removeLast(), 2)), stored(0), true, random));
        folders.add(new DataFolder(folders.getFirst().root().resolveSibling("2")));
        startAll();
        assertThatThrownBy(() -> rotateOn(0)).hasMessageContaining("another cluster secret than node-2");
    }

    private static void attempt(Event command) throws IOException, InterruptedException {
        try {
            command.happen();
        } catch (CommandFailure | ServiceFailure e) {
            assertThat(e).hasMessageFindingMatch("crash|in the meantime");
        }
    }

    private void crashAfter(int changes) {
        changesUntilEvent = changes;
        event = () -> {
            throw new IOException("crash");
        };
    }

    private void rotateOn(int node) throws IOException, InterruptedException {
        run(new Rotation(nodes, stored(node), true, random));
    }

    private static void run(Rotation rotation) throws InterruptedException {
        rotation.add();
        rotation.use();
        rotation.finish();
    }

    private void assertFinished() throws IOException {
        for (int node = 0; node < NODES; node++) {
            SecretState state = stored(node);
            assertThat(state.current()).isEqualTo(stored(0).current()).isNotEqualTo(OLD);
            assertThat(state.rotating()).isEmpty();
            assertThat(state.others().contains(OLD)).isEqualTo(kind == SecretKind.ENCRYPTION_KEY);
        }
    }

    private void createCluster() throws IOException {
        Path cluster = Files.createTempDirectory(root, "cluster");
        folders.clear();
        for (int node = 0; node < NODES; node++) {
            folders.add(new DataFolder(Files.createDirectory(cluster.resolve(String.valueOf(node)))));
        }
        startAll();
    }

    private void startAll() throws IOException {
        nodes.clear();
        for (DataFolder folder : folders) {
            nodes.add(nodeOf(folder, nodes.size()));
        }
    }

    private Rotation.Node nodeOf(DataFolder folder, int number) throws IOException {
        String name = "node-" + number;
        return new Rotation.Node(name, name, new NodeSecrets(name, folder, load(folder), new AfterEachChange()));
    }

    private Secrets load(DataFolder folder) throws IOException {
        return Secrets.loadOrCreate(folder, new EnvironmentSecrets(Map.of(kind.variable(), OLD)), random);
    }

    /** Returns what the node would have after a restart. */
    private SecretState stored(int node) throws IOException {
        return load(folders.get(node)).state(kind);
    }

    private final class AfterEachChange implements NodeSecrets.Copies {
        @Override
        public void updateSecrets() throws IOException, InterruptedException {
            List<SecretState> states = new ArrayList<>();
            for (int node = 0; node < folders.size(); node++) {
                states.add(stored(node));
            }
            List<String> inUse = states.stream().map(SecretState::current).toList();
            assertThat(states).allMatch(state -> state.values().containsAll(inUse));
            if (--changesUntilEvent == 0) {
                event.happen();
            }
        }

        @Override
        public void updateAdminKey() {}
    }
}
