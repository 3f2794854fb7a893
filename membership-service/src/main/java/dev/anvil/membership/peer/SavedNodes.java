package dev.anvil.membership.peer;

import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * Keeps the nodes with drives in files, so that one that stays absent after a stop of all peers is still known. A task
 * of its own writes them, because the usage changes often and a slow disk must not delay heartbeats.
 */
final class SavedNodes {
    /** A node that does not return after a restart is listed with the usage that was last saved. */
    private static final Duration USAGE_INTERVAL = Duration.ofMinutes(1);

    private final NodeRegistry registry;
    private final InstantSource clock;
    private final NodesFile lostFile;
    private final NodesFile expectedFile;
    private List<NodeEntry> savedLost;
    private List<NodeEntry> savedExpected;
    private Instant savedAt;

    /** Reads the files into the registry. */
    SavedNodes(NodesFile lostFile, NodesFile expectedFile, NodeRegistry registry, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
        this.lostFile = lostFile;
        this.expectedFile = expectedFile;
        savedLost = lostFile.read();
        savedExpected = expectedFile.read();
        savedAt = clock.instant();
        registry.addLost(savedLost);
        registry.expect(savedExpected);
    }

    /** The lost nodes are written first, so that no failure can drop a node that has just become lost. */
    void saveChanges() {
        List<NodeEntry> expected = registry.expectedAfterRestart();
        List<NodeEntry> lost = registry.lost();
        if (!lost.equals(savedLost)) {
            lostFile.write(lost);
            savedLost = lost;
        }
        Instant now = clock.instant();
        boolean usageIsDue = Duration.between(savedAt, now).abs().compareTo(USAGE_INTERVAL) >= 0;
        if (usageIsDue ? !expected.equals(savedExpected) : !NodeEntry.differOnlyInUse(expected, savedExpected)) {
            expectedFile.write(expected);
            savedExpected = expected;
            savedAt = now;
        }
    }
}
