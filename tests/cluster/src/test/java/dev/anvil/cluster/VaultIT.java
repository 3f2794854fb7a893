package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs the commands in docs/operations/vault.md with a real server. */
@RunsIn(Level.OPERATIONS)
class VaultIT {
    private static final String BUCKET = "photos";
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final String address = "127.0.0.1:" + FreePorts.one();

    @TempDir
    private Path folder;

    @Test
    void existingStoreMovesToTheVaultAndSurvivesItsOutage() throws Exception {
        assumeTrue(Tool.isInstalled("vault"), "vault is not installed");
        Path data = folder.resolve("data");
        String clearKey;
        try (Instance up = Instance.up(data, Map.of(), "--buckets", BUCKET);
                S3Client s3 = up.client()) {
            put(s3, "earlier", "aws:kms");
            clearKey = up.value(KEY);
        }
        try (ChildProcess vault = shell().start(List.of(
                "vault",
                "server",
                "-dev",
                "-dev-no-store-token",
                "-dev-root-token-id=root",
                "-dev-listen-address=" + address))) {
            vault.awaitOutput("Root Token:");
            String unseal = "vault operator unseal " + vault.output().replaceFirst("(?s).*Unseal Key: (\\S+).*", "$1");
            run(documented("vault secrets enable"));
            run(documented("anvil config set"));
            assertKeyStaysIfItCannotBeUnwrapped(data, clearKey);

            try (Instance up = Instance.up(data, Map.of());
                    S3Client s3 = up.client()) {
                put(s3, "later", "aws:kms");
                run("vault write -f transit/keys/anvil/rotate");
                run(documented("anvil rotate"));
                for (String file : List.of("secrets.env", "node.env")) {
                    assertThat(up.variablesIn(file).get(KEY)).startsWith("vault:v2:");
                    assertThat(Files.readString(data.resolve(file))).doesNotContain(clearKey);
                }
                run("mkdir backups; anvil backup create --to $PWD/backups");
                assertThat(run("VAULT_TOKEN=$(cat vault-token) vault token lookup"))
                        .contains("last_renewal");

                run("vault operator seal");
                assertThatThrownBy(() -> assertReadable(s3, "later"))
                        .hasMessageContaining("key management service is unavailable");
                assertThatThrownBy(() -> put(s3, "refused", "aws:kms")).hasMessageContaining("503");
                put(s3, "meanwhile", "AES256");
                assertReadable(s3, "earlier", "meanwhile");
                await().atMost(LIMIT).until(() -> up.log().contains("The vault cannot be used"));
                run(unseal);
                assertReadable(s3, "later");
            }

            run("vault operator seal");
            try (Instance up = Instance.launch(up(data), data, Map.of())) {
                up.process().awaitOutput("Vault is sealed");
                run(unseal);
                try (S3Client s3 = up.awaitReady().client()) {
                    assertReadable(s3, "earlier", "later", "meanwhile");
                    assertThat(s3.listObjectsV2(request -> request.bucket(BUCKET))
                                    .keyCount())
                            .isEqualTo(3);
                }
                assertThat(up.log()).doesNotContain(Files.readString(folder.resolve("vault-token")));
            }
            assertServiceUnwraps(run(KEY + "=" + clearKey + "; " + documented("printf")), clearKey);
        }
    }

    private void assertKeyStaysIfItCannotBeUnwrapped(Path data, String clearKey) throws IOException {
        run("""
                echo 'path "transit/encrypt/anvil" { capabilities = ["update"] }' | vault policy write half -
                vault token create -policy=half -field=token > half-token""");
        Tool.Outcome start = new Tool(
                        folder,
                        Map.of(
                                "ANVIL_VAULT_TOKEN_FILE",
                                folder.resolve("half-token").toString()))
                .run(up(data));
        assertThat(start.output()).contains("transit/decrypt/anvil with 403").doesNotContain("\tat ");
        assertThat(Files.readString(data.resolve("secrets.env"))).contains(clearKey);
    }

    /** Starts Spring with the settings of a gateway, but without its beans. */
    private void assertServiceUnwraps(String wrapped, String clearKey) {
        try (var context = new SpringApplicationBuilder(Object.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.config.name=gateway",
                        "--spring.main.web-application-type=none",
                        "--anvil.secret-encryption-key=" + wrapped,
                        "--ANVIL_VAULT_ADDRESS=http://" + address,
                        "--ANVIL_VAULT_TOKEN=root")) {
            assertThat(context.getEnvironment().getProperty("anvil.secret-encryption-key"))
                    .isEqualTo(clearKey);
        }
    }

    private static List<String> up(Path data) {
        List<String> command = new ArrayList<>(List.of(Checkout.anvil(), "up", "--data", data.toString()));
        command.addAll(Instance.withFreePorts("127.0.0.1"));
        return command;
    }

    private Tool shell() {
        return new Tool(
                folder, Map.of("VAULT_ADDR", "http://" + address, "VAULT_TOKEN", "root", "PROGRAM", Checkout.anvil()));
    }

    private String run(String script) {
        return shell().run("bash", "-ec", "anvil() { \"$PROGRAM\" \"$@\" --data \"$PWD/data\"; }; " + script)
                .succeeded()
                .output()
                .strip();
    }

    private static String documented(String beginning) {
        return Document.read("docs/operations/vault.md").script(beginning);
    }

    private static void put(S3Client s3, String key, String encryption) {
        s3.putObject(
                request -> request.bucket(BUCKET).key(key).serverSideEncryption(encryption),
                RequestBody.fromString(key));
    }

    private static void assertReadable(S3Client s3, String... keys) {
        for (String key : keys) {
            assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                            .asUtf8String())
                    .isEqualTo(key);
        }
    }
}
