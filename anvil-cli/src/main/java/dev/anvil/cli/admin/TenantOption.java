package dev.anvil.cli.admin;

import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.client.AdminClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The tenant that a command concerns. Most installations have only one, which need not be named. */
final class TenantOption {
    @Option(names = "--tenant", paramLabel = "TENANT", description = "The tenant, if it is not your own.")
    private @Nullable String tenant;

    String name(AdminClient server) {
        if (tenant == null) {
            tenant = server.users()
                    .getCaller(GetCallerRequest.getDefaultInstance())
                    .getTenant();
        }
        return tenant;
    }
}
