package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.cli.AnvilCli;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class UserCommandsIT {
    private static final String POLICY = """
            {"Version": "2012-10-17", "Statement": {"Effect": "%s", "Action": "s3:GetObject", "Resource": "*"}}""";

    private final Instance up;

    @TempDir
    private Path folder;

    UserCommandsIT(Instance up) {
        this.up = up;
    }

    @Test
    void loginSavesAnAccessKeyForLaterCommands() {
        anvil(0, "mb after-login");
        Tool shell = new Tool(folder, Map.of("XDG_CONFIG_HOME", folder.toString()));

        shell.run(
                        "env",
                        "AWS_SECRET_ACCESS_KEY=" + up.keys().secret(),
                        Checkout.anvil(),
                        "login",
                        "--endpoint=" + up.value("ANVIL_ENDPOINT"),
                        "--access-key=" + up.keys().id())
                .succeeded();

        assertThat(shell.run(Checkout.anvil(), "ls").succeeded().output()).contains("after-login");
    }

    @Test
    void userOfOneFolderListsItWithoutASlash() {
        String secret = "secret-of-the-user-of-one-folder";
        anvil(0, "mb homes");
        anvil(0, "user create lodger --write homes/lodger --access-key USEROFONEFOLDER1 --secret-key " + secret);
        Tool shell = new Tool(
                folder,
                Map.of(
                        "ANVIL_ENDPOINT",
                        up.value("ANVIL_ENDPOINT"),
                        "AWS_ACCESS_KEY_ID",
                        "USEROFONEFOLDER1",
                        "AWS_SECRET_ACCESS_KEY",
                        secret));

        shell.run(Checkout.anvil(), "ls", "homes/lodger").succeeded();
        assertThat(shell.run(Checkout.anvil(), "ls", "homes/other").output()).contains("permission denied");
        anvil(0, "user delete lodger");
    }

    @Test
    void lostOutputIsAFailureUnlessItsReaderHasEnded() {
        Tool shell = new Tool(folder, Map.of("ANVIL_DATA", up.data().toString()));

        for (String command : List.of("user list", "config show")) {
            Tool.Outcome full = shell.run("bash", "-c", "$0 " + command + " > /dev/full", Checkout.anvil());
            assertThat(full.status()).as(command).isEqualTo(1);
            assertThat(full.output()).contains("cannot write the output");
        }
        shell.run("bash", "-o", "pipefail", "-c", "$0 user list | true", Checkout.anvil())
                .succeeded();
    }

    @Test
    void commandsOfTheDocumentWork() {
        Document.read("docs/operations/administration.md")
                .script("anvil mb")
                .lines()
                .forEach(line -> anvil(0, line.substring("anvil ".length())));

        assertThat(anvil(0, "user show shop")).contains("may read shop-images", "read and write shop-images/uploads/");
        assertThat(anvil(0, "user list")).containsPattern("auditor .* read-only-viewer");
        assertThat(anvil(0, "user administrators")).containsPattern("auditor +default .* read-only-viewer");
        anvil(0, "user test shop s3:PutObject shop-images/uploads/a.png");
        assertThat(anvil(3, "user test shop s3:PutObject shop-images/logo.png")).startsWith("denied");

        anvil(0, "user revoke shop --read shop-images");
        await().untilAsserted(() -> anvil(3, "user test shop s3:GetObject shop-images/logo.png"));
        anvil(0, "user delete shop");
        anvil(0, "user delete auditor");
        anvil(0, "rb shop-images");
    }

    @Test
    void policiesAreGivenByNameOrAsAFile() throws IOException {
        Path file = Files.writeString(folder.resolve("downloads.json"), POLICY.formatted("Allow"));
        anvil(0, "admin tenants create publishers");

        anvil(0, "user create editor --tenant publishers --policy writeonly --policy " + file);

        assertThat(anvil(0, "user list")).doesNotContain("editor");
        assertThat(anvil(1, "user revoke editor --tenant publishers --policy writeonly --read photos"))
                .contains("'may read photos'", "policy downloads, policy writeonly");
        assertThat(anvil(0, "user revoke editor --tenant publishers --policy writeonly --policy downloads"))
                .containsPattern("permissions +none");
        anvil(0, "admin tenants delete publishers");
    }

    @Test
    void wrongPermissionIsNamedAndLeavesNoUser() throws IOException {
        Path file = Files.writeString(folder.resolve("wrong.json"), POLICY.formatted("Perhaps"));

        assertThat(anvil(1, "user create unborn --read Photos!")).contains("'Photos!'");
        assertThat(anvil(1, "user create unborn --policy readall")).contains("'readall'");
        assertThat(anvil(1, "user create unborn --policy missing.json")).contains("missing.json");
        assertThat(anvil(1, "user create unborn --read photos --policy " + file))
                .contains("Allow or Deny");

        assertThat(anvil(1, "user create unborn --policy wrong --policy " + file))
                .contains("two different policies");

        assertThat(anvil(0, "user list")).doesNotContain("unborn");
    }

    @Test
    void policiesInTheShortFormAreGrantedAndRevoked() {
        anvil(0, "user create brief --policy object:read|photos/*");
        anvil(0, "user test brief object:read photos/cat.jpg");

        assertThat(anvil(0, "user revoke brief --policy object:read|photos/*")).containsPattern("permissions +none");
        anvil(0, "user delete brief");
    }

    private String anvil(int status, String line) {
        String[] arguments = (line + " --data " + up.data()).split(" ");
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int actual =
                AnvilCli.commandLine(arguments).setOut(writer).setErr(writer).execute(arguments);
        assertThat(actual).as("%s: %s", line, output).isEqualTo(status);
        return output.toString();
    }
}
