package dev.anvil.console.history;

import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.CreateBranchRequest;
import dev.anvil.api.v1.CreateBranchResponse;
import dev.anvil.api.v1.DeleteBranchRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListBranchesRequest;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.SizeLimitParser;
import dev.anvil.client.history.HistoryMessages;
import dev.anvil.client.history.PlannedChange;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.GatewayClient;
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

    private final GatewayClient gateway;

    BranchesController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    record MergeOptions(boolean overwrite) {}

    @GetMapping("/buckets/{bucket}/branches")
    String branches(@PathVariable String bucket, ConsoleSession session, Model model) {
        BucketServiceBlockingStub buckets = gateway.buckets(session);
        model.addAttribute(
                "branches",
                gateway.history(session)
                        .listBranches(ListBranchesRequest.newBuilder()
                                .setBucket(bucket)
                                .build())
                        .getBranchesList());
        model.addAttribute(
                "mayCreate",
                BucketOverview.of(buckets, bucket, "").allows("bucket:branch")
                        && EmptyIfAccessDenied.get(() -> buckets.listBuckets(ListBucketsRequest.newBuilder()
                                                .setPageSize(1)
                                                .build())
                                        .getMayCreate())
                                .orElse(false));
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
        var request = CreateBranchRequest.newBuilder()
                .setBucket(bucket)
                .setBranch(name.strip())
                .setCredentials(credentials);
        if (hours != null) {
            request.setExpiresAfter(MessageTimes.message(Duration.ofHours(hours)));
        }
        sizeLimit(limit).ifPresent(request::setQuotaBytes);
        CreateBranchResponse created = gateway.history(session).createBranch(request.build());
        if (created.hasCredentials()) {
            model.addAttribute("created", created);
            return "history/branch-key";
        }
        FlashMessage.success(
                response, "Created the branch " + created.getBranch().getName());
        return "redirect:/buckets/" + created.getBranch().getName();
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
        HistoryServiceBlockingStub history = gateway.history(session);
        Branch branch = branch(history, bucket);
        model.addAttribute("branch", branch);
        model.addAttribute("summary", ChangeRunner.preview(PlannedChange.merge(history, branch, false), MAX_LISTED));
        BucketOverview own = BucketOverview.of(gateway.buckets(session), bucket, "");
        BucketOverview base = BucketOverview.of(gateway.buckets(session), branch.getBaseBucket(), "");
        model.addAttribute("mayDelete", own.allows("bucket:branch") && own.allows("bucket:delete"));
        model.addAttribute(
                "mayMerge", base.allows("bucket:merge") && base.allows("object:write") && base.allows("object:delete"));
        model.addAttribute(
                "undoable",
                base.allowsRestores()
                        && gateway.historyOf(session, branch.getBaseBucket(), base)
                                .filter(HistoryMessages::isOn)
                                .isPresent());
        return "history/merge";
    }

    @PostMapping("/buckets/{bucket}/merge")
    @ResponseBody
    ChangeResult merge(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "false") boolean keepEncryption,
            @RequestBody MergeOptions options,
            ConsoleSession session) {
        HistoryServiceBlockingStub history = gateway.history(session);
        Branch branch = branch(history, bucket);
        BucketChange merged = ChangeRunner.run(
                PlannedChange.merge(history, branch, options.overwrite()).keepingEncryption(keepEncryption));
        if (merged.getState() == BucketChange.State.CONFLICT) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "Nothing was merged",
                    "Some of the files were also changed in " + branch.getBaseBucket()
                            + ". Reload the page to see them.");
        }
        return ChangeResult.of(List.of(merged), List.of());
    }

    @PostMapping("/buckets/{bucket}/delete-branch")
    String delete(@PathVariable String bucket, ConsoleSession session, HttpServletResponse response) {
        HistoryServiceBlockingStub history = gateway.history(session);
        Branch branch = branch(history, bucket);
        var _ = history.deleteBranch(
                DeleteBranchRequest.newBuilder().setBucket(bucket).build());
        FlashMessage.success(response, "Deleted the branch " + bucket);
        return "redirect:/buckets/" + branch.getBaseBucket() + "/branches";
    }

    private static Branch branch(HistoryServiceBlockingStub history, String bucket) {
        History state = history.getHistory(
                GetHistoryRequest.newBuilder().setBucket(bucket).build());
        Branch branch = state.getBranch();
        if (!state.hasBranch()) {
            throw new ProblemException(
                    HttpStatus.NOT_FOUND, "The bucket " + bucket + " is not a branch", "Choose one of its branches.");
        }
        return branch;
    }
}
