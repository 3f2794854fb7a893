package dev.anvil.cli.admin;

import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.RetentionLimitsUpdate;
import dev.anvil.client.TenantInfo;
import dev.anvil.client.UsageInfo;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for tenants. */
@Command(
        name = "tenants",
        aliases = "tenant",
        description = "Manage tenants, which own buckets and are isolated from each other.",
        mixinStandardHelpOptions = true)
final class TenantCommands {
    @Command(name = "create", description = "Create a tenant.", mixinStandardHelpOptions = true)
    int create(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Option(
                            names = "--display-name",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "Its name as the owner in S3 responses.")
                    String displayName,
            @Option(names = "--email", paramLabel = "ADDRESS", defaultValue = "", description = "Its e-mail address.")
                    String email,
            @Option(
                            names = "--account-id",
                            paramLabel = "ID",
                            description = "Its id in ARNs: 12 digits, or 'none' for ARNs like those of Ceph's users."
                                    + " Default: random.")
                    @Nullable
                    String accountId) {
        String tenant = name.value();
        return admin.run(
                server -> server.createTenant(tenant, displayName, email, "none".equals(accountId) ? "" : accountId),
                created -> "tenant " + created.name()
                        + " created; create its first user with: anvil user create NAME --tenant " + created.name());
    }

    @Command(name = "list", description = "List the tenants.", mixinStandardHelpOptions = true)
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(AdminServiceClient::tenants, tenants -> {
            Table table = new Table("NAME", "ACCOUNT ID", "DISPLAY NAME", "E-MAIL", "CREATED");
            tenants.forEach(tenant -> table.row(
                    tenant.name(), tenant.accountId(), tenant.displayName(), tenant.email(), tenant.created()));
            return table.render();
        });
    }

    private record TenantWithUsage(TenantInfo tenant, UsageInfo usage) {}

    @Command(name = "show", description = "Show a tenant with its quota and usage.", mixinStandardHelpOptions = true)
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String tenantName = name.value();
        return admin.run(
                server -> new TenantWithUsage(server.tenant(tenantName), server.tenantUsage(tenantName)), details -> {
                    TenantInfo tenant = details.tenant();
                    UsageInfo usage = details.usage();
                    return "tenant        " + tenant.name()
                            + "\ndisplay name  " + tenant.displayName()
                            + "\ne-mail        " + tenant.email()
                            + "\naccount id    " + tenant.accountId()
                            + "\ncanonical id  " + tenant.canonicalId()
                            + "\nquota         " + tenant.quota() + "\nused of it    " + ShowUsageCommand.explain(usage)
                            + "\nlimits        " + tenant.retentionLimits()
                            + "\nholds         " + usage.objects() + " objects, " + usage.versions() + " versions, "
                            + new HumanReadableBytes(usage.bytes())
                            + "\ncreated       " + tenant.created();
                });
    }

    @Command(
            name = "update",
            description = "Change the display name, e-mail address, quota or limits of a tenant.",
            mixinStandardHelpOptions = true)
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin QuotaOptions quota,
            @Option(
                            names = "--max-history",
                            paramLabel = "DURATION",
                            description = "The longest retention of the history of its buckets: 7d, 0s, or unlimited."
                                    + " Older history is deleted.")
                    @Nullable
                    String maxHistory,
            @Option(
                            names = "--max-lock",
                            paramLabel = "DURATION",
                            description = "The longest new lock of a snapshot or an object: 90d, 0s, or unlimited.")
                    @Nullable
                    String maxLock,
            @Option(
                            names = "--display-name",
                            paramLabel = "TEXT",
                            description = "Its name as the owner in S3 responses.")
                    @Nullable
                    String displayName,
            @Option(names = "--email", paramLabel = "ADDRESS", description = "Its e-mail address.") @Nullable
                    String email) {
        String tenantName = name.value();
        RetentionLimitsUpdate limits;
        try {
            limits = RetentionLimitsUpdate.parse(maxHistory, maxLock);
        } catch (IllegalArgumentException e) {
            throw new ClientFailure(String.valueOf(e.getMessage()), e);
        }
        if (displayName == null && email == null && !quota.isPresent() && limits.equals(RetentionLimitsUpdate.NONE)) {
            throw new ClientFailure("nothing to change: give --display-name, --email, --quota-bytes, --quota-objects,"
                    + " --max-history or --max-lock");
        }
        return admin.run(
                server -> server.updateTenant(tenantName, displayName, email, quota.toUpdate(), limits),
                tenant -> "tenant " + tenant.name() + ": " + tenant.displayName() + ", " + tenant.email() + ", quota "
                        + tenant.quota() + ", " + tenant.retentionLimits());
    }

    @Command(
            name = "delete",
            description =
                    "Delete a tenant that owns no buckets, with its users and the history of its deleted buckets.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String tenant = name.value();
        return admin.delete(tenant, server -> server.deleteTenant(tenant), "tenant " + tenant + " deleted");
    }
}
