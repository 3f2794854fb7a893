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
 * node.
 */
final class IntentsFile {
    private static final Logger LOG = LoggerFactory.getLogger(IntentsFile.class);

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
        return new NodeIntent(
                NodeId.parse(fields[0]),
                NodeIntent.RequestedState.valueOf(fields[1]),
                Instant.ofEpochMilli(Long.parseLong(fields[2])),
                Stream.of(fields).skip(3).map(DriveId::parse).collect(Collectors.toSet()));
    }

    void write(List<NodeIntent> intents) {
        try {
            DurableFile.write(
                    file,
                    intents.stream()
                            .map(intent -> intent.node() + " " + intent.requestedState() + " "
                                    + intent.at().toEpochMilli()
                                    + intent.drives().stream()
                                            .map(drive -> " " + drive)
                                            .collect(Collectors.joining())
                                    + "\n")
                            .collect(Collectors.joining()));
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write the requested node states to {}; after a stop of all peers they must be set again",
                    file,
                    e);
        }
    }
}
