package dev.anvil.cli.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.GatewayConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObjectTransferTest {
    @Test
    void fileThatHasChangedSinceItWasListedIsNeitherMovedNorDeleted(@TempDir Path folder) throws Exception {
        Path file = Files.setLastModifiedTime(Files.writeString(folder.resolve("a"), "old"), FileTime.fromMillis(0));
        TransferItem listed = TransferItem.LocalFile.read(file);
        Files.writeString(file, "new");
        try (GatewayConnection unused = new GatewayConnection("127.0.0.1", 1, false, "id", "secret");
                ProgressBar progress = ProgressBar.start("")) {
            ObjectTransfer transfer = new ObjectTransfer(
                    unused, new ObjectTransfer.Settings(null, UploadPartSizes.MIN_PART_BYTES, 1), progress);
            assertThatIOException()
                    .isThrownBy(() -> transfer.move(listed, new TransferLocation.Remote("photos", "a")))
                    .withMessageContaining("has changed");
            assertThat(transfer.delete(listed)).isFalse();
        }
        assertThat(file).hasContent("new");
    }
}
