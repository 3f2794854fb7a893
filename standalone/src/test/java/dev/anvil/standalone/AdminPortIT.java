package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.api.v1.GetIdentityRequest;
import dev.anvil.client.GatewayConnection;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the settings and probes of a compact pod. */
@RunsIn(Level.OPERATIONS)
class AdminPortIT {
    @Test
    void onlyItsOwnPortServesAdministration(@TempDir Path folder) {
        String admin = "127.0.0.1:" + FreePorts.one();
        Tool tool = new Tool(folder, Map.of());
        try (Instance up = Instance.up(folder.resolve("node"), Map.of("ANVIL_ADMIN_BIND_ADDR", admin))) {
            HostPort api =
                    HostPort.parse("gateway", up.variablesIn("services.env").getOrDefault("GATEWAY", ""));
            try (GatewayConnection client = new GatewayConnection(
                    api.host(), api.port(), false, up.keys().id(), up.keys().secret())) {
                assertThat(client.auth()
                                .getIdentity(GetIdentityRequest.getDefaultInstance())
                                .getName())
                        .isEqualTo("admin");
                assertThatThrownBy(
                                () -> client.administration().users().getCaller(GetCallerRequest.getDefaultInstance()))
                        .hasMessageContaining("only ANVIL_ADMIN_BIND_ADDR");
            }
            String administrator = up.keys().id() + ":" + up.keys().secret();
            for (String address : List.of(admin, api.toString(), up.s3Endpoint().toString())) {
                assertThat(tool.run("curl", "--silent", address + "/minio/v2/metrics/cluster")
                                .output())
                        .contains(address.equals(admin) ? "AccessDenied" : "does not offer administration");
                assertThat(iam(tool, administrator, address, "CreateUser"))
                        .contains(address.equals(admin) ? "<CreateUserResult>" : "does not offer administration");
            }
            assertThat(iam(tool, administrator, api.toString(), "GetUser")).contains("<GetUserResult>");
            iam(tool, administrator, admin, "AttachUserPolicy&PolicyArn=arn:aws:iam::aws:policy/AdministratorAccess");
            String bob = iam(tool, administrator, admin, "CreateAccessKey")
                    .replaceAll("(?s).*<AccessKeyId>(.*?)<.*<SecretAccessKey>(.*?)<.*", "$1:$2");
            assertThat(iam(tool, bob, api.toString(), "CreateAccessKey")).contains("<CreateAccessKeyResult>");
            up.anvil("admin", "nodes", "list").succeeded();
            assertThat(tool.run("curl", "--fail", up.value("ANVIL_MANAGEMENT") + "/actuator/health/rollout")
                            .output())
                    .contains("caughtUp");
        }
    }

    private static String iam(Tool tool, String key, String address, String action) {
        String form = "UserName=bob&Action=" + action;
        return tool.run(
                        "curl",
                        "--silent",
                        "--aws-sigv4",
                        "aws:amz:us-east-1:iam",
                        "-u",
                        key,
                        "-d",
                        form,
                        address + "/")
                .output();
    }
}
