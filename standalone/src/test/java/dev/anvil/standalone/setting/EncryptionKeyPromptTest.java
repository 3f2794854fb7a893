package dev.anvil.standalone.setting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptionKeyPromptTest {
    private static final String VARIABLE = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final String KEY = "ab".repeat(32);

    @Test
    void acceptsTheWholeLineThatTheFirstStartShows(@TempDir Path data) throws IOException {
        Map<String, String> pasted = Map.of(VARIABLE, "  " + VARIABLE + "=" + KEY);

        assertThat(EncryptionKeyPrompt.read(new DataFolder(data), pasted)).isEqualTo(KEY);
    }
}
