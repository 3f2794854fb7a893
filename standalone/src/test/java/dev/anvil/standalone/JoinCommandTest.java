package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.standalone.join.JoinToken;
import dev.anvil.standalone.setting.ServiceRole;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class JoinCommandTest {
    @Test
    void nodeWithoutTheRoleMetadataNeedsNoAddressOfThatService(@TempDir Path data) throws IOException {
        JoinToken token = new JoinToken("127.0.0.1", 50_051, 9_000, 7_443, new byte[16]);
        JoinCommand join = CommandLine.populateCommand(
                new JoinCommand(), token.text(), "--data", data.toString(), "--roles", "gateway,storage,membership");

        assertThat(join.readSettings(token).roles().runs(ServiceRole.METADATA)).isFalse();
    }
}
