package dev.anvil.membership.peer;

import dev.anvil.membership.view.NodeIntent;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.model.DriveId;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the operators' requests for nodes beside the key, so that they survive a stop of all peers. One line per
 * request.
 */
final class IntentsFile {
    private static final Logger LOG = LoggerFactory.getLogger(IntentsFile.class);
    private static final String MAINTENANCE = "MAINTENANCE";

    private final Path file;
    private final NodeRegistry registry;
    private List<NodeIntent> saved = List.of();

    IntentsFile(Path file, NodeRegistry registry) {
        this.file = file.toAbsolutePath();
        this.registry = registry;
    }

    synchronized void load() {
        read().forEach(registry::addIntent);
        saved = registry.intents();
    }

    /** Makes a new request durable before it takes effect, so that a refused one changes nothing. */
    synchronized void accept(NodeIntent request) {
        List<NodeIntent> known = registry.intents();
        NodeIntent intent = request.after(known);
        try {
            write(Stream.concat(known.stream(), Stream.of(intent)).toList());
        } catch (UncheckedIOException e) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.PRECONDITION,
                    "NOT_STORED",
                    "nothing was changed, because the request cannot be written (" + FailureMessage.of(e)
                            + "): repair that disk, or connect to another node");
        }
        registry.addIntent(intent);
        if (!registry.intents().contains(intent)) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.PRECONDITION,
                    "NOT_STORED",
                    "nothing was changed, because a later request has just arrived, or too many are stored");
        }
    }

    /** Saves the requests that other peers have accepted. */
    synchronized void saveChanges() {
        List<NodeIntent> intents = registry.intents();
        if (!intents.equals(saved)) {
            write(intents);
        }
    }

    private List<NodeIntent> read() {
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream().map(IntentsFile::parse).toList()
                    : List.of();
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read the requested node states from {}; using those of other peers", file, e);
            return List.of();
        }
    }

    private static NodeIntent parse(String line) {
        String[] fields = line.split(" ", -1);
        NodeId node = NodeId.parse(fields[0]);
        Instant at = Instant.ofEpochMilli(Long.parseLong(fields[2]));
        if (fields[1].equals(MAINTENANCE)) {
            return NodeIntent.maintenance(node, at, Instant.parse(fields[3]));
        }
        return new NodeIntent(
                node,
                NodeIntent.RequestedState.valueOf(fields[1]),
                at,
                Stream.of(fields).skip(3).map(DriveId::parse).collect(Collectors.toSet()));
    }

    private static String line(NodeIntent intent) {
        return intent.node() + " " + (intent.maintenanceUntil().isPresent() ? MAINTENANCE : intent.requestedState())
                + " " + intent.at().toEpochMilli()
                + Stream.concat(intent.maintenanceUntil().stream(), intent.drives().stream())
                        .map(detail -> " " + detail)
                        .collect(Collectors.joining())
                + "\n";
    }

    private void write(List<NodeIntent> intents) {
        try {
            DurableFile.write(file, intents.stream().map(IntentsFile::line).collect(Collectors.joining()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the requested node states to " + file, e);
        }
        saved = intents;
    }
}
