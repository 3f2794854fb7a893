package dev.anvil.console.history;

import dev.anvil.client.BucketServiceClient;
import dev.anvil.client.BucketUsageAndPermissions;
import dev.anvil.client.SizeLimitParser;
import dev.anvil.client.history.Branch;
import dev.anvil.client.history.BranchOptions;
import dev.anvil.client.history.BucketChangeInfo;
import dev.anvil.client.history.BucketHistory;
import dev.anvil.client.history.CreatedBranch;
import dev.anvil.client.history.HistoryServiceClient;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** The branches of a bucket, and the review and merge of a branch. */
@Controller
final class BranchesController {
    private static final int MAX_LISTED = 200;

    private final SignedInGatewayClient api;

    BranchesController(SignedInGatewayClient api) {
        this.api = api;
    }

    record MergeOptions(boolean overwrite) {}

    @GetMapping("/buckets/{bucket}/branches")
    String branches(@PathVariable String bucket, ConsoleSession session, Model model) {
        BucketServiceClient buckets = api.buckets(session);
        model.addAttribute("branches", api.history(session).branches(bucket));
        model.addAttribute(
                "mayCreate",
                buckets.describe(bucket, "").allows("bucket:branch")
                        && EmptyIfAccessDenied.get(buckets::mayCreate).orElse(false));
        return "history/branches";
    }

    /** @param hours the lifetime of the branch; absent if it stays until it is deleted */
    @PostMapping("/buckets/{bucket}/branches")
    String create(
            @PathVariable String bucket,
            @RequestParam String name,
            @RequestParam(required = false) @Nullable Integer hours,
            @RequestParam(defaultValue = "none") String limit,
            @RequestParam(defaultValue = "false") boolean credentials,
            ConsoleSession session,
            HttpServletResponse response,
            Model model) {
        if (credentials && hours == null) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST,
                    "An access key needs a branch that expires",
                    "Choose when the branch is deleted.");
        }
        CreatedBranch created = api.history(session)
                .createBranch(
                        bucket,
                        name.strip(),
                        new BranchOptions(
                                "", hours == null ? null : Duration.ofHours(hours), sizeLimit(limit), credentials));
        if (created.credentials() != null) {
            model.addAttribute("created", created);
            return "history/branch-key";
        }
        FlashMessage.success(response, "Created the branch " + created.branch().name());
        return "redirect:/buckets/" + created.branch().name();
    }

    private static OptionalLong sizeLimit(String text) {
        try {
            return SizeLimitParser.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "The size limit is not valid", e.getMessage() + ".");
        }
    }

    /** Shows what a merge would change. */
    @GetMapping("/buckets/{bucket}/merge")
    @ReservesMemory
    String review(@PathVariable String bucket, ConsoleSession session, Model model) {
        HistoryServiceClient history = api.history(session);
        Branch branch = branch(history, bucket);
        model.addAttribute("branch", branch);
        model.addAttribute(
                "summary", TimeLimitedRestoreAndMergeRunner.preview(history.merge(branch, false), MAX_LISTED));
        BucketUsageAndPermissions own = api.buckets(session).describe(bucket, "");
        BucketUsageAndPermissions base = api.buckets(session).describe(branch.baseBucket(), "");
        model.addAttribute("mayDelete", own.allows("bucket:branch") && own.allows("bucket:delete"));
        model.addAttribute(
                "mayMerge", base.allows("bucket:merge") && base.allows("object:write") && base.allows("object:delete"));
        model.addAttribute(
                "undoable",
                base.allowsRestores()
                        && api.historyOf(session, branch.baseBucket(), base)
                                .filter(BucketHistory::isOn)
                                .isPresent());
        return "history/merge";
    }

    @PostMapping("/buckets/{bucket}/merge")
    @ResponseBody
    RestoreOrMergeResult merge(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "false") boolean keepEncryption,
            @RequestBody MergeOptions options,
            ConsoleSession session) {
        HistoryServiceClient history = api.history(session);
        Branch branch = branch(history, bucket);
        BucketChangeInfo merged = TimeLimitedRestoreAndMergeRunner.run(
                history.merge(branch, options.overwrite()).keepingEncryption(keepEncryption));
        if (merged.state() == BucketChangeInfo.State.CONFLICT) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "Nothing was merged",
                    "Some of the files were also changed in " + branch.baseBucket() + ". Reload the page to see them.");
        }
        return RestoreOrMergeResult.of(List.of(merged), List.of());
    }

    @PostMapping("/buckets/{bucket}/delete-branch")
    String delete(@PathVariable String bucket, ConsoleSession session, HttpServletResponse response) {
        HistoryServiceClient history = api.history(session);
        Branch branch = branch(history, bucket);
        history.deleteBranch(bucket);
        FlashMessage.success(response, "Deleted the branch " + bucket);
        return "redirect:/buckets/" + branch.baseBucket() + "/branches";
    }

    private static Branch branch(HistoryServiceClient history, String bucket) {
        Branch branch = history.describe(bucket).branch();
        if (branch == null) {
            throw new ProblemException(
                    HttpStatus.NOT_FOUND, "The bucket " + bucket + " is not a branch", "Choose one of its branches.");
        }
        return branch;
    }
}
