package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RunsIn(Level.CI)
class RefusedStartIT {
    @TempDir
    private Path folder;

    private Tool.Outcome up(Map<String, String> environment, String... options) {
        List<String> command = new ArrayList<>(List.of(Checkout.anvil(), "up", "--data", "data", "--console", "off"));
        command.addAll(List.of(options));
        return new Tool(folder, environment).run(command);
    }

    private static void refuses(Tool.Outcome up, String... words) {
        assertThat(up.status()).as(up.output()).isEqualTo(2);
        assertThat(up.output()).contains(words).doesNotContain("\tat ", "Exception");
    }

    @Test
    void invalidVariableStopsTheStartWithOneSentence() {
        refuses(
                up(Map.of("ANVIL_SECRET_ENCRYPTION_KEY", "12")),
                "ANVIL_SECRET_ENCRYPTION_KEY",
                "64 hexadecimal digits");
        refuses(up(Map.of("HTTP_BIND_ADDR", "9000")), "HTTP_BIND_ADDR is '9000'", "HOST:PORT");
    }

    @Test
    void portInUseIsReportedWithItsOption() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            String message = "port " + taken.getLocalPort() + " is already in use";
            refuses(up(Map.of(), "--api", "127.0.0.1:0", "--s3", address), "--s3", message);
            refuses(up(Map.of(), "--roles", "storage,membership", "--management", address), "--management", message);
        }
    }

    @Test
    void folderOfMinioIsRefused() throws IOException {
        Files.createDirectories(folder.resolve("data/.minio.sys"));
        Tool.Outcome up = up(Map.of());
        assertThat(up.status()).isEqualTo(1);
        assertThat(up.output()).contains("contains the data of MinIO", "moving-from-minio.md");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"up --data", "server", "down --data", "admin nodes invite --data", "admin database move - --data"
            })
    void rootDoesNotChangeTheFolderOfAnotherUser(String arguments) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files to other users");
        Path data = Files.setAttribute(Files.createDirectory(folder.resolve("data")), "unix:uid", 54_321);
        List<String> command = new ArrayList<>(List.of((arguments + " data").split(" ")));
        command.addFirst(Checkout.anvil());

        Tool.Outcome outcome = new Tool(folder, Map.of()).run(command);

        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).contains(data + " belongs to the user 54321", "sudo -u '#54321'");
        assertThat(data).isEmptyDirectory();
    }
}
