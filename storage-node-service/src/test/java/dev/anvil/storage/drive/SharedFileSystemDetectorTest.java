package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.Disk;
import dev.anvil.model.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedFileSystemDetectorTest {
    @Test
    void volumesThatShareADeviceGetOneId() {
        NodeId node = NodeId.create();
        List<Disk> disks = Stream.of("sda+sdb", "sdd", "sdc+sdd", "sdb+sdc", "sdaa")
                .map(name -> new Disk(name, false))
                .toList();
        List<Long> ids = disks.stream()
                .map(disk -> SharedFileSystemDetector.diskId(disk, disks, node))
                .toList();

        assertThat(ids.subList(0, 4)).containsOnly(ids.getFirst()).doesNotContain(ids.getLast());
    }
}
