package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Document;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadmeTest {
    @Test
    void theExampleCompiles(@TempDir Path folder) throws IOException {
        String example = Document.read("libs/client/README.md").code("java").getFirst();
        Path source = Files.writeString(folder.resolve("Example.java"), example);
        ByteArrayOutputStream messages = new ByteArrayOutputStream();

        int status =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, "-proc:none", source.toString());

        assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();
    }
}
