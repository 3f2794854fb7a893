package dev.anvil.cli.admin;

import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.RetentionLimits;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.admin.v1.Usage;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.client.RetentionLimitParser;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.status.QuotaProtoConverter;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for tenants. */
@Command(name = "tenants", description = "Manage tenants, which own buckets and are isolated from each other.")
final class TenantCommands {
    @Command(name = "create", description = "Create a tenant.")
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
        var request = CreateTenantRequest.newBuilder()
                .setName(tenant)
                .setDisplayName(displayName)
                .setEmail(email);
        if (accountId != null) {
            request.setAccountId(accountId.equals("none") ? "" : accountId);
        }
        return admin.run(
                server -> server.tenants().createTenant(request.build()),
                created -> "tenant " + created.getName()
                        + " created; create its first user with: anvil user create NAME --tenant " + created.getName());
    }

    @Command(name = "list", description = "List the tenants.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(Listings::tenants, tenants -> {
            Table table = new Table("NAME", "ACCOUNT ID", "DISPLAY NAME", "E-MAIL", "CREATED");
            tenants.forEach(tenant -> table.row(
                    tenant.getName(),
                    tenant.getAccountId(),
                    tenant.getDisplayName(),
                    tenant.getEmail(),
                    Instant.ofEpochMilli(tenant.getCreatedMillis())));
            return table.render();
        });
    }

    private record TenantWithUsage(Tenant tenant, Usage usage) {}

    @Command(name = "show", description = "Show a tenant with its quota and usage.")
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String tenantName = name.value();
        return admin.run(
                server -> new TenantWithUsage(
                        server.tenants()
                                .getTenant(GetTenantRequest.newBuilder()
                                        .setName(tenantName)
                                        .build()),
                        server.tenants()
                                .getTenantUsage(GetTenantUsageRequest.newBuilder()
                                        .setName(tenantName)
                                        .build())),
                details -> {
                    Tenant tenant = details.tenant();
                    Usage usage = details.usage();
                    return "tenant        " + tenant.getName()
                            + "\ndisplay name  " + tenant.getDisplayName()
                            + "\ne-mail        " + tenant.getEmail()
                            + "\naccount id    " + tenant.getAccountId()
                            + "\ncanonical id  " + tenant.getCanonicalId()
                            + "\nquota         " + QuotaProtoConverter.quota(tenant.getQuota()) + "\nused of it    "
                            + ShowUsageCommand.explain(usage)
                            + "\nlimits        " + QuotaProtoConverter.limits(tenant.getRetentionLimits())
                            + "\nholds         " + usage.getObjects() + " objects, " + usage.getVersions()
                            + " versions, "
                            + new HumanReadableBytes(usage.getBytes())
                            + "\ncreated       "
                            + HumanReadableText.localTime(Instant.ofEpochMilli(tenant.getCreatedMillis()));
                });
    }

    @Command(name = "update", description = "Change the display name, e-mail address, quota or limits of a tenant.")
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin QuotaOptions quota,
            @Mixin ConsentMixin consent,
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
        RetentionLimits limits;
        try {
            limits = RetentionLimitParser.change(maxHistory, maxLock);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()), e);
        }
        if (displayName == null && email == null && !quota.isPresent() && maxHistory == null && maxLock == null) {
            throw new CommandFailure("nothing to change: give --display-name, --email, --quota-bytes, --quota-objects,"
                    + " --max-history or --max-lock");
        }
        boolean limitsHistory = limits.hasHistorySeconds() && limits.getHistorySeconds() >= 0;
        if (!admin.permits(
                consent, server -> HistoryLoss.ofTenant(server, tenantName, quota.toUpdate(), limitsHistory))) {
            return 0;
        }
        var request = UpdateTenantRequest.newBuilder().setName(tenantName).setQuota(quota.toUpdate());
        Optional.ofNullable(displayName).ifPresent(request::setDisplayName);
        Optional.ofNullable(email).ifPresent(request::setEmail);
        if (maxHistory != null || maxLock != null) {
            request.setRetentionLimits(limits);
        }
        return admin.run(
                server -> server.tenants().updateTenant(request.build()),
                tenant -> "tenant " + tenant.getName() + ": " + tenant.getDisplayName() + ", " + tenant.getEmail()
                        + ", quota " + QuotaProtoConverter.quota(tenant.getQuota()) + ", "
                        + QuotaProtoConverter.limits(tenant.getRetentionLimits()));
    }

    @Command(
            name = "delete",
            description =
                    "Delete a tenant that owns no buckets, with its users and the history of its deleted buckets.")
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin ConsentMixin consent) {
        String tenant = name.value();
        if (!admin.permits(consent, server -> lossByDeletion(server, tenant))) {
            return 0;
        }
        return admin.delete(
                tenant,
                server -> server.tenants()
                        .deleteTenant(
                                DeleteTenantRequest.newBuilder().setName(tenant).build()),
                "tenant " + tenant + " deleted");
    }

    private static String lossByDeletion(AdminClient server, String tenant) {
        if (!Listings.buckets(server, tenant, "").isEmpty()) {
            throw new CommandFailure("tenant " + tenant + " owns buckets: delete them first");
        }
        long bytes = server.tenants()
                .getTenantUsage(
                        GetTenantUsageRequest.newBuilder().setName(tenant).build())
                .getHistoryBytes();
        return bytes == 0
                ? ""
                : "Its deleted buckets, with " + new HumanReadableBytes(bytes) + ", can no longer be brought back.";
    }
}
