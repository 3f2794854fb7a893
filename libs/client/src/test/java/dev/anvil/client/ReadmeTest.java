package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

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
        String example =
                Files.readString(Path.of("README.md")).split("```java\n", -1)[1].split("```", -1)[0];
        Path source = Files.writeString(folder.resolve("Example.java"), example);
        ByteArrayOutputStream messages = new ByteArrayOutputStream();

        int status =
                ToolProvider.getSystemJavaCompiler().run(null, messages, messages, "-proc:none", source.toString());

        assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();
    }
}
