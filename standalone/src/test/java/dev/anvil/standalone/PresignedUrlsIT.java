package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** URLs that boto3 presigns with its default settings, and with signature version 4. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class PresignedUrlsIT {
    @Test
    void presignedUrlsOfBoto3AreServed(Instance up) throws Exception {
        Path script = Path.of(getClass().getResource("/presigned_urls.py").toURI());
        Tool.Outcome python = new Tool(Checkout.root(), up.env()).run("python3", script.toString());
        assertThat(python.succeeded().output()).endsWith("done\n");
    }
}
