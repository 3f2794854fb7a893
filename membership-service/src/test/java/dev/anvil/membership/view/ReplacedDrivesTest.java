package dev.anvil.membership.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplacedDrivesTest {
    private static final SilentNodeTimeouts TIMEOUTS = new SilentNodeTimeouts(
            Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofMinutes(10), Duration.ZERO, Duration.ZERO);

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final NodeRegistry registry = new NodeRegistry(TIMEOUTS, () -> now);

    @Test
    void anEmptyNodeUnderAKnownNameReplacesTheFormerOne() {
        Announcement former = create("storage-4", "/drives/1", "/drives/2");
        start(former).leave();

        Announcement successor = create("storage-4", "/drives/1", "/drives/2");
        start(successor);

        assertThat(listed()).containsExactly(successor.node());
        assertThat(replaced()).containsExactlyElementsOf(ids(former));
    }

    @Test
    void aReplacementOutlastsItsOwnRestartAndNamesOnlyItsLastPredecessor() {
        start(create("storage-4", "/drives/1")).leave();
        Announcement second = create("storage-4", "/drives/1");
        start(second).leave();
        assertThat(listed()).containsExactly(second.node());

        start(create("storage-4", "/drives/1"));

        assertThat(listed()).hasSize(1);
        assertThat(replaced()).containsExactlyElementsOf(ids(second));
    }

    @Test
    void otherNamesAndFoldersReplaceNothing() {
        start(create("storage-4", "/drives/1")).leave();

        start(create("storage-5", "/drives/1"));
        start(create("storage-4", "/other/1"));

        assertThat(listed()).hasSize(3);
        assertThat(replaced()).isEmpty();
    }

    @Test
    void machinesWithTheSameNameThatRanTogetherDoNotReplaceEachOther() {
        Announcement first = create("ubuntu", "/mnt/disk");
        Announcement second = create("ubuntu", "/mnt/disk");
        start(second);

        start(first).leave();

        assertThat(listed()).hasSize(2);
        assertThat(replaced()).isEmpty();
    }

    @Test
    void aFormerNodeThatReturnsIsListedAgain() {
        Announcement former = create("storage-4", "/drives/1");
        start(former).leave();
        start(create("storage-4", "/drives/1"));

        start(former);

        assertThat(listed()).hasSize(2);
        assertThat(replaced()).isEmpty();
    }

    @Test
    void theFormerNodeIsForgottenAfterADay() {
        start(create("storage-4", "/drives/1")).leave();
        Announcement successor = create("storage-4", "/drives/1");
        NodeRegistry.Registration running = start(successor);

        for (Duration wait : List.of(Duration.ofHours(1), Duration.ofDays(1))) {
            assertThat(replaced()).hasSize(1);
            now = now.plus(wait);
            running.announce(successor);
            registry.tick();
        }

        assertThat(listed()).containsExactly(successor.node());
        assertThat(registry.lost())
                .allMatch(node -> node.announcement().drives().isEmpty());
    }

    private Announcement create(String name, String... folders) {
        now = now.plusSeconds(1);
        NodeId id = new NodeId(TimeOrderedUuid.create(now));
        List<DriveView> drives = Stream.of(folders)
                .map(folder -> new DriveView(
                        DriveId.create(),
                        1_000,
                        0,
                        true,
                        true,
                        DriveView.UNKNOWN_DISK,
                        new DriveView.Space(1_000, 0),
                        new DriveView.Details(folder, "", "", Optional.empty(), false)))
                .toList();
        return new Announcement(id, NodeRole.STORAGE, id + ":50071", "", drives, "", name);
    }

    private NodeRegistry.Registration start(Announcement node) {
        NodeRegistry.Registration registration = registry.register();
        registration.announce(node);
        return registration;
    }

    private List<NodeId> listed() {
        return registry.view().entries().stream()
                .map(entry -> entry.announcement().node())
                .toList();
    }

    private List<DriveId> replaced() {
        return registry.view().entries().stream()
                .flatMap(entry -> entry.announcement().drives().stream())
                .flatMap(drive -> drive.details().replaced().stream())
                .toList();
    }

    private static List<DriveId> ids(Announcement node) {
        return node.drives().stream().map(DriveView::id).toList();
    }
}
