package dev.anvil.standalone.rotation;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.standalone.rotation.rpc.SecretHolder;
import dev.anvil.standalone.rotation.rpc.SecretHolder.Description;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Takes the steps of {@link SecretState} on all nodes, so that every node always accepts the value of every other. It
 * stores nothing itself: the nodes tell whether a rotation is unfinished. Nodes are called in the order of their ids,
 * so the first one decides between two commands that run at the same time.
 */
final class Rotation {
    record Node(String id, String name, SecretHolder holder) {}

    private interface Step {
        void take(Node node, String from) throws IOException, InterruptedException;
    }

    private final SecretKind kind;
    private final Map<Node, Description> nodes = new TreeMap<>(Comparator.comparing(Node::id));
    private final Optional<String> unfinished;
    private final String value;

    /**
     * Changes nothing yet.
     *
     * @param own the state of any of the nodes
     * @param store whether secrets from variables may be written to the data folders
     */
    Rotation(List<Node> all, SecretState own, boolean store, RandomGenerator random) {
        this.kind = own.kind();
        all.forEach(node -> nodes.put(node, describe(node, store)));
        String ownCurrent = SecretState.fingerprint(own.current());
        Optional<String> inUse = nodes.values().stream()
                .filter(found -> found.current().equals(found.rotating()))
                .map(Description::current)
                // A node that was left out may still be in the middle of an earlier rotation.
                .filter(current -> !own.replaced().contains(current))
                .findFirst();
        List<String> differing = nodes.entrySet().stream()
                .filter(node -> !node.getValue().current().equals(ownCurrent))
                .map(node -> node.getKey().name())
                .toList();
        if (!differing.isEmpty() && inUse.flatMap(own::find).isEmpty()) {
            throw new CommandFailure("this node has another " + kind.label() + " than " + String.join(", ", differing)
                    + ": see \"A node is down\" in docs/operations/rotation.md");
        }
        this.unfinished = own.find(inUse.orElse(own.rotating()));
        this.value = unfinished.orElseGet(() -> Secrets.generate(random));
    }

    private Description describe(Node node, boolean store) {
        Description found;
        try {
            found = node.holder().describe(kind);
        } catch (IOException | StatusRuntimeException e) {
            throw new CommandFailure(
                    "nothing was changed, because " + node.name()
                            + (Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED
                                    ? " lacks the role membership"
                                    : " does not answer (" + FailureMessage.of(e) + "): start it, or see --without"),
                    e);
        }
        if (!found.nodeId().equals(node.id())) {
            throw new CommandFailure("nothing was changed, because another node answers in place of " + node.name());
        }
        if (!found.stored() && !store) {
            throw new CommandFailure("nothing was changed, because " + node.name() + " has " + kind.variable()
                    + " from its environment. With --store, secrets.env takes the place of that variable. To keep the"
                    + " secret out of the data folder, see \"Secrets in variables\" in docs/operations/rotation.md");
        }
        return found;
    }

    boolean continuesEarlierOne() {
        return unfinished.isPresent();
    }

    /** Returns whether an interrupted rotation had already made a node use the value. */
    boolean wasInUse() {
        return nodes.values().stream().anyMatch(found -> found.current().equals(SecretState.fingerprint(value)));
    }

    String value() {
        return value;
    }

    void add() throws InterruptedException {
        onAllNodes((node, from) -> node.holder().add(kind, from, value));
    }

    void use() throws InterruptedException {
        onAllNodes((node, from) -> node.holder().use(kind, from, SecretState.fingerprint(value)));
    }

    void finish() throws InterruptedException {
        onAllNodes((node, _) -> node.holder().finish(kind, SecretState.fingerprint(value)));
    }

    private void onAllNodes(Step step) throws InterruptedException {
        for (Map.Entry<Node, Description> node : nodes.entrySet()) {
            try {
                step.take(node.getKey(), node.getValue().current());
            } catch (IOException | StatusRuntimeException e) {
                throw interrupted(node.getKey().name(), e);
            }
        }
    }

    static CommandFailure interrupted(String place, Exception cause) {
        return new CommandFailure(
                "the rotation has stopped at " + place + " (" + FailureMessage.of(cause)
                        + "). Nothing is lost: repeat the command to finish it",
                cause);
    }
}
