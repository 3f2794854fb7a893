package dev.anvil.console.history;

import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.console.bucket.SettingsOverview;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The page among the settings of a bucket with the retention and the size of its history, and its last changes. */
@Controller
final class HistoryRetentionController {
    private static final List<Duration> USUAL = Stream.of(1, 6, 24, 3 * 24, 7 * 24, 14 * 24, 30 * 24, 90 * 24)
            .map(Duration::ofHours)
            .toList();

    private final GatewayClient gateway;
    private final SettingsOverview overview;

    HistoryRetentionController(GatewayClient gateway, SettingsOverview overview) {
        this.gateway = gateway;
        this.overview = overview;
    }

    @GetMapping("/buckets/{bucket}/settings/history")
    String show(@PathVariable String bucket, ConsoleSession session, Model model) {
        Optional<History> history = gateway.historyOf(session, bucket, overview.add(bucket, session, model));
        model.addAttribute("history", history.orElse(null));
        model.addAttribute(
                "retentions",
                Stream.concat(
                                USUAL.stream(),
                                history
                                        .filter(HistoryMessages::isOn)
                                        .map(each -> MessageTimes.duration(each.getRetention()))
                                        .stream())
                        .distinct()
                        .sorted()
                        .toList());
        return "history/retention";
    }

    @PostMapping("/buckets/{bucket}/history/dismiss")
    String dismissMassDeletion(@PathVariable String bucket, ConsoleSession session) {
        var _ = gateway.history(session)
                .putHistorySettings(PutHistorySettingsRequest.newBuilder()
                        .setBucket(bucket)
                        .setDismissMassDeletion(true)
                        .build());
        return "redirect:/buckets/{bucket}";
    }

    /** @param seconds absent for the retention of the installation */
    @PostMapping("/buckets/{bucket}/settings/history")
    String save(
            @PathVariable String bucket,
            @RequestParam(required = false) @Nullable Integer seconds,
            ConsoleSession session,
            HttpServletResponse response) {
        HistoryServiceBlockingStub history = gateway.history(session);
        var _ = seconds == null
                ? history.putHistorySettings(PutHistorySettingsRequest.newBuilder()
                        .setBucket(bucket)
                        .setDefaultRetention(true)
                        .build())
                : history.putHistorySettings(PutHistorySettingsRequest.newBuilder()
                        .setBucket(bucket)
                        .setRetention(MessageTimes.message(Duration.ofSeconds(seconds)))
                        .build());
        FlashMessage.success(response, "Saved");
        return "redirect:/buckets/{bucket}/settings/history";
    }
}
