package dev.anvil.console.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.UndeleteBucketRequest;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.client.history.ObjectSelection;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.PointInTime;
import io.grpc.StatusRuntimeException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** Restores and undeletes files, folders and buckets. */
@Controller
final class RestoreController {
    private static final int MAX_LISTED = 50;

    /** The number of selected files and folders that one request changes one after the other. */
    private static final int MAX_CHANGES = 20;

    /** The number of keys that a dry run keeps in memory to compare them with a selection. */
    private static final int MAX_COMPARED = 2_000;

    private final GatewayClient gateway;

    RestoreController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /**
     * @param prefix the folder that contains the keys; without keys, all objects with this prefix are meant
     * @param keys keys of objects, and prefixes of folders, which end with a slash
     * @param at the point in time to restore, or after which the objects were deleted
     */
    record Selection(String prefix, List<String> keys, String at) {
        Selection {
            keys = List.copyOf(keys);
        }
    }

    record CatalogueTime(String now) {}

    /** Returns the dialog that lists what a restore would change. */
    @GetMapping("/buckets/{bucket}/history/restore")
    @ReservesMemory
    String preview(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam PointInTime at,
            ConsoleSession session,
            HttpServletRequest request,
            Model model) {
        HistoryServiceBlockingStub history = gateway.history(session);
        ObjectSelection objects = new ObjectSelection(bucket, prefix, false);
        model.addAttribute("objects", objects);
        model.addAttribute("at", at);
        model.addAttribute(
                "undoable",
                HistoryMessages.isOn(history.getHistory(
                        GetHistoryRequest.newBuilder().setBucket(bucket).build())));
        model.addAttribute(
                "summary",
                ChangeRunner.preview(
                        PlannedChange.restore(
                                history, objects.restoreTo(at.toString()).build()),
                        MAX_LISTED,
                        request));
        return "history/restore :: preview";
    }

    /** Scripts ask for the time before they delete files, so that an undo brings back no earlier deletions. */
    @GetMapping("/buckets/{bucket}/history/now")
    @ResponseBody
    CatalogueTime now(@PathVariable String bucket, ConsoleSession session) {
        return new CatalogueTime(MessageTimes.instant(gateway.history(session)
                        .getHistory(
                                GetHistoryRequest.newBuilder().setBucket(bucket).build())
                        .getNow())
                .toString());
    }

    @PostMapping("/buckets/{bucket}/history/restore")
    @ReservesMemory
    @ResponseBody
    ChangeResult restore(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "false") boolean keepEncryption,
            @RequestBody Selection selection,
            ConsoleSession session) {
        return change(
                bucket,
                selection,
                objects -> PlannedChange.restore(
                                gateway.history(session),
                                objects.restoreTo(selection.at()).build())
                        .keepingEncryption(keepEncryption));
    }

    @PostMapping("/buckets/{bucket}/history/undelete")
    @ReservesMemory
    @ResponseBody
    ChangeResult undelete(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "false") boolean keepEncryption,
            @RequestBody Selection selection,
            ConsoleSession session) {
        return change(
                bucket,
                selection,
                objects -> PlannedChange.undelete(gateway.history(session), objects, selection.at())
                        .keepingEncryption(keepEncryption));
    }

    private static ChangeResult change(
            String bucket, Selection selection, Function<ObjectSelection, PlannedChange> plan) {
        List<String> keys = selection.keys();
        PlannedChange wholeFolder = plan.apply(new ObjectSelection(bucket, selection.prefix(), false));
        if (keys.isEmpty() || (keys.size() > MAX_CHANGES && changesOnlySelected(wholeFolder, selection))) {
            return ChangeResult.of(List.of(ChangeRunner.run(wholeFolder)), List.of());
        }
        List<BucketChange> changes = new ArrayList<>();
        // A bucket has one change at a time, so the next one cannot start before a large one has ended.
        while (changes.size() < Math.min(keys.size(), MAX_CHANGES)
                && (changes.isEmpty() || HistoryMessages.hasEnded(changes.getLast()))) {
            String key = keys.get(changes.size());
            changes.add(ChangeRunner.run(plan.apply(new ObjectSelection(bucket, key, !key.endsWith("/")))));
        }
        return ChangeResult.of(changes, keys.subList(changes.size(), keys.size()));
    }

    /** After "Select all", one change of the folder usually has the same effect as thousands for its files. */
    private static boolean changesOnlySelected(PlannedChange wholeFolder, Selection selection) {
        Set<String> selected = Set.copyOf(selection.keys());
        DifferencePages.Summary summary = ChangeRunner.preview(wholeFolder, MAX_COMPARED);
        return summary.complete()
                && summary.omitted() == 0
                && summary.differences().stream().map(Difference::getKey).allMatch(key -> {
                    int slash = key.indexOf('/', selection.prefix().length());
                    return selected.contains(key) || selected.contains(key.substring(0, slash + 1));
                });
    }

    /** Brings a deleted bucket back with the files that its history still has. */
    @PostMapping("/buckets/{bucket}/history/undelete-bucket")
    String undeleteBucket(@PathVariable String bucket, ConsoleSession session, HttpServletResponse response) {
        HistoryServiceBlockingStub history = gateway.history(session);
        var _ = history.undeleteBucket(
                UndeleteBucketRequest.newBuilder().setBucket(bucket).build());
        BucketChange files;
        try {
            files = ChangeRunner.run(PlannedChange.undelete(history, ObjectSelection.wholeBucket(bucket), ""));
        } catch (StatusRuntimeException e) {
            if (!RefusalReasonTrailer.isEncryptionRefused(e)) {
                throw e;
            }
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "The bucket " + bucket + " is back, but still empty",
                    "Its encryption settings do not allow some of its files. To restore them as they were, run:"
                            + " anvil undelete --recursive --keep-encryption " + bucket);
        }
        FlashMessage.success(
                response,
                "Restored the bucket " + bucket + ", without replication and snapshot schedules"
                        + (HistoryMessages.isVisible(files) ? "" : ". Its files appear in a moment"));
        return "redirect:/buckets/{bucket}";
    }
}
