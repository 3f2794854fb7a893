package dev.anvil.console.history;

import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.DeleteSnapshotRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListSnapshotsRequest;
import dev.anvil.api.v1.LockSnapshotRequest;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.SnapshotSchedule;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The snapshots of a bucket, and their schedule. */
@Controller
final class SnapshotsController {
    private static final String LIST = "redirect:/buckets/{bucket}/snapshots";

    private final GatewayClient gateway;

    SnapshotsController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    @GetMapping("/buckets/{bucket}/snapshots")
    String snapshots(@PathVariable String bucket, ConsoleSession session, Model model) {
        HistoryServiceBlockingStub client = gateway.history(session);
        History history = client.getHistory(
                GetHistoryRequest.newBuilder().setBucket(bucket).build());
        model.addAttribute("access", BucketOverview.of(gateway.buckets(session), bucket, ""));
        model.addAttribute("history", history);
        model.addAttribute(
                "schedule",
                SnapshotSchedule.of(history).isEmpty() ? "" : SnapshotSchedule.format(SnapshotSchedule.of(history)));
        model.addAttribute(
                "snapshots",
                client.listSnapshots(ListSnapshotsRequest.newBuilder()
                                .setBucket(bucket)
                                .build())
                        .getSnapshotsList());
        return "history/snapshots";
    }

    @PostMapping("/buckets/{bucket}/snapshots")
    String create(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String name,
            ConsoleSession session,
            HttpServletResponse response) {
        Snapshot created = gateway.history(session)
                .createSnapshot(CreateSnapshotRequest.newBuilder()
                        .setBucket(bucket)
                        .setName(name.strip())
                        .build());
        FlashMessage.success(response, "Created the snapshot " + created.getName());
        return LIST;
    }

    @GetMapping("/buckets/{bucket}/snapshots/{name}/lock")
    String lockDialog(@PathVariable String bucket, @PathVariable String name, Model model) {
        model.addAttribute("bucket", bucket);
        model.addAttribute("name", name);
        return "history/snapshots :: lock";
    }

    /** @param until a local time in the time zone of the browser */
    @PostMapping("/buckets/{bucket}/snapshots/{name}/lock")
    String lock(
            @PathVariable String bucket,
            @PathVariable String name,
            @RequestParam String until,
            @RequestParam(defaultValue = "UTC") String zone,
            ConsoleSession session,
            HttpServletResponse response) {
        Instant end;
        try {
            end = LocalDateTime.parse(until).atZone(ZoneId.of(zone)).toInstant();
        } catch (DateTimeException _) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "The date is not valid", "Choose a date and a time in the future.");
        }
        var _ = gateway.history(session)
                .lockSnapshot(LockSnapshotRequest.newBuilder()
                        .setBucket(bucket)
                        .setName(name)
                        .setLockedUntil(MessageTimes.message(end))
                        .build());
        FlashMessage.success(response, "Locked the snapshot " + name);
        return LIST;
    }

    @PostMapping("/buckets/{bucket}/snapshots/{name}/delete")
    String delete(
            @PathVariable String bucket,
            @PathVariable String name,
            ConsoleSession session,
            HttpServletResponse response) {
        var _ = gateway.history(session)
                .deleteSnapshot(DeleteSnapshotRequest.newBuilder()
                        .setBucket(bucket)
                        .setName(name)
                        .build());
        FlashMessage.success(response, "Deleted the snapshot " + name);
        return LIST;
    }

    @PostMapping("/buckets/{bucket}/snapshots/schedule")
    String schedule(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "off") String schedule,
            ConsoleSession session,
            HttpServletResponse response) {
        List<SnapshotSchedule> schedules;
        try {
            schedules = SnapshotSchedule.parseAll(schedule);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "The schedule is not valid", e.getMessage() + ".");
        }
        var _ = gateway.history(session)
                .putHistorySettings(PutHistorySettingsRequest.newBuilder()
                        .setBucket(bucket)
                        .setSchedules(SnapshotSchedule.message(schedules))
                        .build());
        FlashMessage.success(response, "Saved the schedule");
        return LIST;
    }
}
