package dev.anvil.membership.peer;

import dev.anvil.membership.view.RequestedNodeStateChange;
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
 * Stores the operators' requests for nodes beside the key, so that they survive a stop of all members. One line per
 * node.
 */
final class RequestedNodeStatesFile {
    private static final Logger LOG = LoggerFactory.getLogger(RequestedNodeStatesFile.class);

    private final Path file;

    RequestedNodeStatesFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    List<RequestedNodeStateChange> read() {
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .map(RequestedNodeStatesFile::parse)
                            .toList()
                    : List.of();
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read the requested node states from {}; using those of other members", file, e);
            return List.of();
        }
    }

    private static RequestedNodeStateChange parse(String line) {
        String[] fields = line.split(" ", -1);
        return new RequestedNodeStateChange(
                NodeId.parse(fields[0]),
                RequestedNodeStateChange.RequestedState.valueOf(fields[1]),
                Instant.ofEpochMilli(Long.parseLong(fields[2])),
                Stream.of(fields).skip(3).map(DriveId::parse).collect(Collectors.toSet()));
    }

    void write(List<RequestedNodeStateChange> intents) {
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
                    "Cannot write the requested node states to {}; after a stop of all members they must be set again",
                    file,
                    e);
        }
    }
}
