package dev.anvil.cli.admin;

import dev.anvil.cli.output.Table;
import dev.anvil.client.Listings;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.status.TrafficStatistics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "traffic", description = "Show the requests, errors and durations of the last hour by minute.")
final class ShowTrafficCommand implements Callable<Integer> {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Mixin
    private final AdminCommandMixin admin = new AdminCommandMixin();

    @Override
    public Integer call() {
        return admin.run(
                server -> TrafficStatistics.combine(MINUTE, Listings.traffic(server, Instant.EPOCH)),
                ShowTrafficCommand::text);
    }

    private static String text(List<TrafficStatistics> minutes) {
        Table table = new Table(
                "MINUTE", "REQUESTS/S", "CLIENT ERRORS", "SERVER ERRORS", "MEDIAN", "99 %", "RECEIVED/S", "SENT/S");
        minutes.forEach(minute -> table.row(
                minute.start(),
                String.format(
                        Locale.ROOT, "%.1f", minute.perSecond(minute.requests().total())),
                minute.clientErrors(),
                minute.serverErrors(),
                millis(minute.percentileMillis(0.5)),
                millis(minute.percentileMillis(0.99)),
                new HumanReadableBytes(Math.round(minute.perSecond(minute.receivedBytes()))),
                new HumanReadableBytes(Math.round(minute.perSecond(minute.sentBytes())))));
        return minutes.isEmpty() ? "no gateway has reported requests yet" : table.render();
    }

    private static String millis(double duration) {
        return String.format(Locale.ROOT, "%.0f ms", duration);
    }
}
