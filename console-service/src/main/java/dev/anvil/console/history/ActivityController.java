package dev.anvil.console.history;

import dev.anvil.api.v1.Burst;
import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.ListEventsRequest;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page with the bursts of a bucket, which come from its history, and the events of its change feed. */
@Controller
final class ActivityController {
    private static final int EVENTS_PER_PAGE = 100;
    private static final int FIRST_BURSTS = 5;

    /** How far back the form offers to undo. */
    private static final List<Duration> PERIODS =
            Stream.of(1, 2, 6, 24, 7 * 24, 30 * 24).map(Duration::ofHours).toList();

    private final GatewayClient gateway;

    ActivityController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /** @param cursor where older events continue, or empty for the newest ones */
    @GetMapping("/buckets/{bucket}/activity")
    @ReservesMemory
    String show(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam(defaultValue = "") String cursor,
            @RequestParam(defaultValue = "false") boolean allBursts,
            ConsoleSession session,
            Model model) {
        EventPage feed = gateway.feed(session)
                .listEvents(ListEventsRequest.newBuilder()
                        .setBucket(bucket)
                        .setPrefix(prefix)
                        .setCursor(cursor)
                        .setLimit(EVENTS_PER_PAGE)
                        .build());
        BucketOverview access = BucketOverview.of(gateway.buckets(session), bucket, prefix);
        Optional<History> history = gateway.historyOf(session, bucket, access).filter(HistoryMessages::isOn);
        List<Burst> bursts = history.isPresent() ? gateway.bursts(session, bucket) : List.of();
        model.addAttribute("objects", new ObjectSelection(bucket, prefix, false));
        model.addAttribute("newest", cursor.isEmpty());
        model.addAttribute("feed", feed);
        model.addAttribute(
                "events", feed.getEventsList().stream().map(EventRow::new).toList());
        model.addAttribute("history", history.orElse(null));
        model.addAttribute("mayUndo", history.isPresent() && access.allowsRestores());
        model.addAttribute("allBursts", allBursts);
        model.addAttribute("burstCount", bursts.size());
        model.addAttribute(
                "bursts",
                allBursts ? bursts : bursts.stream().limit(FIRST_BURSTS).toList());
        model.addAttribute(
                "authors",
                bursts.stream()
                        .filter(Burst::hasAuthor)
                        .map(burst -> burst.getAuthor().getName())
                        .distinct()
                        .toList());
        model.addAttribute("periods", PERIODS);
        return "history/activity";
    }

    /** The first read switches the feed on. Writes then cost more, so a look at the page does not do it. */
    @PostMapping("/buckets/{bucket}/activity")
    String switchOn(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            ConsoleSession session,
            RedirectAttributes redirect) {
        var _ = gateway.feed(session)
                .readEvents(ReadEventsRequest.newBuilder()
                        .setBucket(bucket)
                        .setPrefix(prefix)
                        .setLimit(1)
                        .build());
        redirect.addAttribute("prefix", prefix);
        return "redirect:/buckets/{bucket}/activity";
    }
}
