package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Tool;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleaseNotesTest {
    @Test
    void linksAndCommandsNameTheRepositoryAndTheVersion() {
        String notes = new Tool(Checkout.root(), Map.of())
                .run("deploy/release/notes", "Acme/anvil", "1.2.3")
                .succeeded()
                .output();

        assertThat(notes)
                .contains(
                        "](https://github.com/Acme/anvil/blob/v1.2.3/docs/",
                        "https://github.com/Acme/anvil/releases/download/v1.2.3/install.sh",
                        "ghcr.io/acme/anvil:1.2.3",
                        "oci://ghcr.io/acme/charts/anvil --version 1.2.3",
                        "https://github.com/Acme/anvil/.github/workflows/release.yml@refs/tags/v1.2.3")
                .doesNotContain("](docs/", "# Changelog");
    }
}
