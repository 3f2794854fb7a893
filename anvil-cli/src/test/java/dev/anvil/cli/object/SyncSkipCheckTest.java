package dev.anvil.cli.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.client.MessageTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SyncSkipCheckTest {
    private static final String MD5_OF_NEW = "22af645d1859cb5ca6da0c484f1f37ea";

    @ParameterizedTest
    @CsvSource({
        "old, a b, false",
        "new, a b, true",
        "old, a b --trust-times, true",
        "old, a b --trust-times --checksum, false"
    })
    void olderFileOfTheSameSizeIsComparedUnlessTimesAreTrusted(
            String content, String arguments, boolean skipped, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a"), content);
        Instant uploaded = Files.getLastModifiedTime(file).toInstant().plus(Duration.ofDays(1));
        ObjectInfo object = ObjectInfo.newBuilder()
                .setKey("a")
                .setContentLength(3)
                .setEtag(MD5_OF_NEW)
                .setLastModified(MessageTimes.message(uploaded))
                .build();
        SyncSkipCheck skipCheck = CommandLine.populateCommand(new SyncCommand(), arguments.split(" "))
                .skipCheck();
        assertThat(skipCheck.isSame(TransferItem.LocalFile.read(file), new TransferItem.StoredObject("b", object, "")))
                .isEqualTo(skipped);
    }
}
