package dev.anvil.membership.peer;

import dev.anvil.membership.v1.ClusterStatement;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores nodes beside the key, so that they are known after a stop of all peers. The format is that of the gossip. */
final class NodesFile {
    private static final Logger LOG = LoggerFactory.getLogger(NodesFile.class);

    private final Path file;

    NodesFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    List<NodeEntry> read() {
        try {
            return Files.exists(file)
                    ? ClusterStatement.parseFrom(Files.readAllBytes(file)).getLostList().stream()
                            .map(ClusterProtoConverter::nodeEntry)
                            .toList()
                    : List.of();
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read the nodes from {}; using those of other peers", file, e);
            return List.of();
        }
    }

    void write(List<NodeEntry> nodes) {
        try {
            DurableFile.write(
                    file,
                    ClusterStatement.newBuilder()
                            .addAllLost(nodes.stream()
                                    .map(ClusterProtoConverter::node)
                                    .toList())
                            .build()
                            .toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
