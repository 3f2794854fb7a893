package dev.anvil.cli.admin;

import dev.anvil.admin.v1.ListEventTargetsRequest;
import dev.anvil.admin.v1.ListRefusedEventsRequest;
import dev.anvil.admin.v1.RefusedEvent;
import dev.anvil.admin.v1.ResendEventsRequest;
import dev.anvil.cli.output.Table;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the webhooks and brokers that receive notifications. */
@Command(name = "events", description = "Show how far webhooks and brokers are behind, and send refused events again.")
final class EventTargetCommands {
    private static final String TARGET = "The name of its setting, such as webhook/shop.";
    private static final String BUCKET = "Only the events of this bucket.";

    @Command(name = "status", description = "List the targets to which buckets are subscribed.")
    int status(@Mixin AdminCommandMixin admin) {
        return admin.run(
                server -> server.notifications()
                        .listEventTargets(ListEventTargetsRequest.getDefaultInstance())
                        .getTargetsList(),
                targets -> {
                    Table table = new Table("TARGET", "BUCKETS", "WAITING", "LAG", "REFUSED", "EXPIRED", "PROBLEM");
                    targets.forEach(target -> table.row(
                            target.getTarget(),
                            target.getBuckets(),
                            target.getWaiting(),
                            target.getLagSeconds() + " s",
                            target.getRefused(),
                            target.getExpired(),
                            target.getProblem()));
                    return targets.isEmpty() ? "no bucket has notifications" : table.render();
                });
    }

    @Command(name = "refused", description = "List the newest events that a target has refused.")
    int refused(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "TARGET", description = TARGET) String target,
            @Option(names = "--bucket", paramLabel = "BUCKET", defaultValue = "", description = BUCKET) String bucket) {
        ListRefusedEventsRequest request = ListRefusedEventsRequest.newBuilder()
                .setTarget(target)
                .setBucket(bucket)
                .build();
        return admin.run(server -> server.notifications().listRefusedEvents(request), page -> {
            Table table = new Table("TIME", "EVENT", "OBJECT", "REASON");
            for (RefusedEvent event : page.getEventsList()) {
                table.row(
                        Instant.ofEpochMilli(event.getOccurredMillis()),
                        event.getType(),
                        event.getBucket() + "/" + event.getKey(),
                        event.getReason());
            }
            return page.getEventsCount() == 0
                    ? "no refused events"
                    : table.render() + (page.getMore() ? "further events are not shown" : "");
        });
    }

    @Command(name = "resend", description = "Send the events that a target has refused again.")
    int resend(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "TARGET", description = TARGET) String target,
            @Option(names = "--bucket", paramLabel = "BUCKET", defaultValue = "", description = BUCKET) String bucket) {
        ResendEventsRequest request = ResendEventsRequest.newBuilder()
                .setTarget(target)
                .setBucket(bucket)
                .build();
        return admin.run(
                server -> server.notifications().resendEvents(request),
                result -> "events that will be sent again: " + result.getEvents()
                        + (result.getMore() ? "; repeat the command for the others" : ""));
    }
}
