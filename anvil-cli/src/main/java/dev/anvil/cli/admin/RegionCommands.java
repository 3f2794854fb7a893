package dev.anvil.cli.admin;

import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.RegionInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for regions. */
@Command(
        name = "regions",
        aliases = "region",
        description = "Manage regions, each with its own regional database, gateways and drives.",
        mixinStandardHelpOptions = true)
final class RegionCommands {
    @Command(name = "create", description = "Register a region.", mixinStandardHelpOptions = true)
    int create(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Option(
                            names = "--url",
                            paramLabel = "URL",
                            defaultValue = "",
                            description = "The URL to which clients of this region are redirected.")
                    String endpoint) {
        String regionName = name.value();
        return admin.run(
                server -> server.createRegion(regionName, endpoint), region -> "region " + region.name() + " created");
    }

    @Command(name = "list", description = "List the regions.", mixinStandardHelpOptions = true)
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(AdminServiceClient::regions, regions -> {
            Table table = new Table("NAME", "ENDPOINT", "CREATED");
            regions.forEach(region -> table.row(region.name(), region.endpoint(), region.created()));
            return table.render();
        });
    }

    @Command(name = "show", description = "Show a region.", mixinStandardHelpOptions = true)
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String regionName = name.value();
        return admin.run(
                server -> find(server, regionName),
                region -> "region    " + region.name()
                        + "\nendpoint  " + (region.endpoint().isEmpty() ? "not set (--url)" : region.endpoint())
                        + "\ncreated   " + region.created());
    }

    private static RegionInfo find(AdminServiceClient server, String name) {
        return server.regions().stream()
                .filter(region -> region.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ClientFailure(
                        "unknown region '" + name + "': list the regions with `anvil admin regions list`"));
    }

    @Command(
            name = "update",
            description = "Change the URL to which clients of a region are redirected.",
            mixinStandardHelpOptions = true)
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Option(names = "--url", paramLabel = "URL", required = true, description = "The URL of its gateways.")
                    String endpoint) {
        String regionName = name.value();
        return admin.run(
                server -> server.updateRegion(regionName, endpoint),
                region -> "clients of region " + region.name() + " are redirected to " + region.endpoint());
    }

    @Command(name = "delete", description = "Delete a region that has no buckets.", mixinStandardHelpOptions = true)
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String region = name.value();
        return admin.delete(region, server -> server.deleteRegion(region), "region " + region + " deleted");
    }
}
