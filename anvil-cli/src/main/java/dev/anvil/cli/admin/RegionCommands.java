package dev.anvil.cli.admin;

import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.DeleteRegionRequest;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.Region;
import dev.anvil.admin.v1.UpdateRegionRequest;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for regions. */
@Command(name = "regions", description = "Manage regions, each with its own regional database, gateways and drives.")
final class RegionCommands {
    @Command(name = "create", description = "Register a region.")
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
                server -> server.regions()
                        .createRegion(CreateRegionRequest.newBuilder()
                                .setName(regionName)
                                .setEndpoint(endpoint)
                                .build()),
                region -> "region " + region.getName() + " created");
    }

    @Command(name = "list", description = "List the regions.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.regions()
                        .listRegions(ListRegionsRequest.getDefaultInstance())
                        .getRegionsList(),
                regions -> {
                    Table table = new Table("NAME", "ENDPOINT", "CREATED");
                    regions.forEach(region -> table.row(
                            region.getName(), region.getEndpoint(), Instant.ofEpochMilli(region.getCreatedMillis())));
                    return table.render();
                });
    }

    @Command(name = "show", description = "Show a region.")
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String regionName = name.value();
        return admin.run(
                server -> find(server, regionName),
                region -> "region    " + region.getName()
                        + "\nendpoint  " + (region.getEndpoint().isEmpty() ? "not set (--url)" : region.getEndpoint())
                        + "\ncreated   "
                        + HumanReadableText.localTime(Instant.ofEpochMilli(region.getCreatedMillis())));
    }

    private static Region find(AdminClient server, String name) {
        return server.regions().listRegions(ListRegionsRequest.getDefaultInstance()).getRegionsList().stream()
                .filter(region -> region.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        "unknown region '" + name + "': list the regions with `anvil admin regions list`"));
    }

    @Command(name = "update", description = "Change the URL to which clients of a region are redirected.")
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Option(names = "--url", paramLabel = "URL", required = true, description = "The URL of its gateways.")
                    String endpoint) {
        String regionName = name.value();
        return admin.run(
                server -> server.regions()
                        .updateRegion(UpdateRegionRequest.newBuilder()
                                .setName(regionName)
                                .setEndpoint(endpoint)
                                .build()),
                region -> "clients of region " + region.getName() + " are redirected to " + region.getEndpoint());
    }

    @Command(name = "delete", description = "Delete a region that has no buckets.")
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String region = name.value();
        return admin.delete(
                region,
                server -> server.regions()
                        .deleteRegion(
                                DeleteRegionRequest.newBuilder().setName(region).build()),
                "region " + region + " deleted");
    }
}
