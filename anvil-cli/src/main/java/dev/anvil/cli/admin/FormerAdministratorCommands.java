package dev.anvil.cli.admin;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.cli.output.Table;
import dev.anvil.status.EnumWords;
import picocli.CommandLine.Command;

/** A former name of {@code anvil user}, with the defaults and the list on which scripts rely. */
@Command(name = "users", aliases = "user", hidden = true)
final class FormerAdministratorCommands extends FormerUserCommands {
    @Override
    AdminRole defaultRole() {
        return AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER;
    }

    @Override
    String tenantName(TenantOption tenant, AdminServiceBlockingStub server) {
        return tenant.orElse("default");
    }

    /** Names the role, because it is given without an option. */
    @Override
    String text(UserWithSecret key) {
        User user = key.getUser();
        return "administrator " + user.getName() + " (" + EnumWords.of(user.getAdminRole()) + ")"
                + "\nclientId      " + user.getClientId()
                + "\nclientSecret  " + key.getClientSecret()
                + "\nStore the secret now, for example with `anvil configure`: it cannot be shown again.";
    }

    /** Lists the administrators of all tenants. */
    @Override
    int list(AdminCommandMixin admin, TenantOption tenant) {
        return admin.run(
                server -> server.listAdministrators(ListAdministratorsRequest.getDefaultInstance())
                        .getUsersList(),
                users -> {
                    Table table = new Table("NAME", "TENANT", "ROLE", "CLIENT ID", "ENABLED", "EXPIRES");
                    users.forEach(user -> table.row(
                            user.getName(),
                            user.getTenantName(),
                            EnumWords.of(user.getAdminRole()),
                            user.getClientId(),
                            user.getEnabled(),
                            expiry(user)));
                    return table.render();
                });
    }
}
