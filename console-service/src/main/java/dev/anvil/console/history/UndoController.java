package dev.anvil.console.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.PointInTime;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** Takes back what one author did. Both requests have the parameters of {@code anvil undo}. */
@Controller
final class UndoController {
    private static final int MAX_LISTED = 50;

    private final GatewayClient gateway;

    UndoController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns the dialog that lists what an undo would change, and its conflicts.
     *
     * @param removalsSince replaces {@code allSince} while new files are kept, so that files which the same burst has
     *     uploaded and then overwritten are reverted
     */
    @GetMapping("/buckets/{bucket}/history/undo")
    @ReservesMemory
    String preview(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam String by,
            @RequestParam("since") PointInTime allSince,
            @RequestParam(required = false) @Nullable PointInTime until,
            @RequestParam(required = false) @Nullable PointInTime removalsSince,
            @RequestParam(defaultValue = "false") boolean keepNew,
            ConsoleSession session,
            HttpServletRequest request,
            Model model) {
        PointInTime since = keepNew && removalsSince != null ? removalsSince : allSince;
        ObjectSelection objects = new ObjectSelection(bucket, prefix, false);
        DifferencePages.Summary summary =
                ChangeRunner.preview(plan(session, objects, by, since, until, keepNew), MAX_LISTED, request);
        model.addAttribute("summary", summary);
        // An upload and its deletion cancel each other out, unless new files are kept.
        model.addAttribute(
                "deletedUploads",
                keepNew || ChangeRunner.continuesPreview(request) || (summary.added() > 0 && !summary.complete())
                        ? 0
                        : ChangeRunner.preview(plan(session, objects, by, since, until, true), 0, request)
                                        .added()
                                - summary.added());
        Instant earliest = MessageTimes.instant(gateway.history(session)
                .getHistory(GetHistoryRequest.newBuilder().setBucket(bucket).build())
                .getEarliest());
        boolean shortened = since instanceof PointInTime.Time(Instant time) && time.isBefore(earliest);
        model.addAttribute("objects", objects);
        model.addAttribute("by", by);
        model.addAttribute("author", describe(by));
        model.addAttribute("since", shortened ? new PointInTime.Time(earliest) : since);
        model.addAttribute("allSince", allSince);
        model.addAttribute("removalsSince", removalsSince);
        model.addAttribute("shortened", shortened);
        model.addAttribute("until", until);
        model.addAttribute("keepNew", keepNew);
        return "history/undo :: preview";
    }

    @PostMapping("/buckets/{bucket}/history/undo")
    @ReservesMemory
    @ResponseBody
    ChangeResult undo(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam String by,
            @RequestParam PointInTime since,
            @RequestParam(required = false) @Nullable PointInTime until,
            @RequestParam(defaultValue = "false") boolean keepNew,
            @RequestParam(defaultValue = "false") boolean keepEncryption,
            ConsoleSession session) {
        BucketChange change =
                ChangeRunner.run(plan(session, new ObjectSelection(bucket, prefix, false), by, since, until, keepNew)
                        .keepingEncryption(keepEncryption));
        return ChangeResult.of(List.of(change), List.of());
    }

    private PlannedChange plan(
            ConsoleSession session,
            ObjectSelection objects,
            String by,
            PointInTime since,
            @Nullable PointInTime until,
            boolean keepNew) {
        return PlannedChange.undo(
                gateway.history(session),
                objects.undo(by, since.toString())
                        .setUntil(Objects.toString(until, ""))
                        .setKeepNew(keepNew)
                        .build());
    }

    /** Buttons send the id of an author, ACCOUNT:NAME:ACCESS_KEY, whereas people type a name or an access key. */
    private static String describe(String by) {
        String[] parts = by.split(":", 3);
        if (parts.length < 3) {
            return by.isEmpty() ? "all authors" : by;
        }
        return parts[2].isEmpty() ? parts[1] : parts[1] + " (" + parts[2] + ")";
    }
}
