package dev.anvil.cli.admin;

import picocli.CommandLine.Command;

/** The command group for administrators. */
@Command(
        name = "admin",
        description =
                "Manage nodes, drives, tenants, quotas, replications, notifications, regions and background tasks.",
        modelTransformer = SubcommandOrder.class,
        footer = {
            "",
            "Create a tenant:",
            "  anvil admin tenants create acme",
            "  anvil user create web --tenant acme --manage '*'",
            "",
            "`anvil admin bootstrap` creates the first administrator for services that run without `anvil up`.",
            "`anvil admin database move URL` moves the databases of `anvil up` to a PostgreSQL server of their own."
        },
        subcommands = {
            NodeCommands.class,
            DriveCommands.class,
            RebalanceCommands.class,
            RegionCommands.class,
            TenantCommands.class,
            AdminBucketCommands.class,
            IdentityProviderCommands.class,
            GatewaySettingCommands.class,
            ReplicationCommands.class,
            EventTargetCommands.class,
            ImportMinioCommand.class,
            ShowUsageCommand.class,
            ShowTrafficCommand.class,
            ListAuditLogCommand.class,
            VerifyCatalogueCommand.class,
            TaskCommands.class,
            GarbageSweepCommands.class,
            SecretEncryptionKeyCommands.class
        })
public final class AdminCommands {}
