package dev.anvil.membership.peer;

import dev.anvil.membership.view.NodeIntent;
import dev.anvil.model.DriveId;
import dev.anvil.model.DurableFile;
import dev.anvil.model.NodeId;
import java.io.IOException;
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

    IntentsFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    List<NodeIntent> read() {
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

    void write(List<NodeIntent> intents) {
        try {
            DurableFile.write(file, intents.stream().map(IntentsFile::line).collect(Collectors.joining()));
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write the requested node states to {}; after a stop of all peers they must be set again",
                    file,
                    e);
        }
    }
}
