package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** URLs that boto3 presigns with its default settings, and with signature version 4. */
@ExtendWith(SharedUp.class)
@RunsIn(Level.CI)
class PresignedUrlsIT {
    @Test
    @Timeout(value = 3, unit = TimeUnit.MINUTES)
    void presignedUrlsOfBoto3AreServed(Up up) throws Exception {
        assumeTrue(hasBoto3(), "Python with boto3 is not installed (pip install boto3)");
        Path script = Path.of(getClass().getResource("/presigned_urls.py").toURI());
        ProcessBuilder python = new ProcessBuilder("python3", script.toString()).redirectErrorStream(true);
        for (String name : new String[] {"ANVIL_S3_ENDPOINT", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"}) {
            python.environment().put(name, up.env(name));
        }
        Process process = python.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).endsWith("done\n");
    }

    private static boolean hasBoto3() throws InterruptedException {
        try {
            return new ProcessBuilder("python3", "-c", "import boto3")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException _) {
            return false;
        }
    }
}
