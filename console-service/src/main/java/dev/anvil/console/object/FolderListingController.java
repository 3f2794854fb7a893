package dev.anvil.console.object;

import dev.anvil.client.BucketUsageAndPermissions;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.PointInTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.GetBucketVersioningResponse;

/** Shows the content of a folder page by page, so that its size does not matter. */
@Controller
final class FolderListingController {
    private final S3ClientFactory s3;
    private final SignedInGatewayClient api;

    FolderListingController(S3ClientFactory s3, SignedInGatewayClient api) {
        this.s3 = s3;
        this.api = api;
    }

    @GetMapping("/buckets/{bucket}")
    String folder(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam(defaultValue = "") String filter,
            @RequestParam(defaultValue = "NAME") SortOrder order,
            @RequestParam(defaultValue = "false") boolean deleted,
            @RequestParam(required = false) @Nullable PointInTime at,
            ConsoleSession session,
            Model model) {
        FolderQuery query = new FolderQuery(new Folder(bucket, prefix, at), filter, order, deleted && at == null);
        list(query, "", session, model);
        BucketUsageAndPermissions description =
                api.buckets(session).describe(bucket, query.folder().prefix());
        model.addAttribute("bucket", at == null ? description : description.withoutObjectChanges());
        model.addAttribute(
                "history", api.historyOf(session, bucket, description).orElse(null));
        model.addAttribute("mayRestore", description.allowsRestores());
        Optional<BucketVersioningStatus> versioning = versioning(session, bucket);
        model.addAttribute("versioned", versioning.equals(Optional.of(BucketVersioningStatus.ENABLED)));
        model.addAttribute("hasVersions", versioning.isPresent() && at == null);
        return "folder";
    }

    /**
     * Returns only the rows, while the person scrolls or types a filter. Templates see path variables too, and
     * {@code bucket} is the description of the bucket there.
     */
    @GetMapping("/buckets/{name}/rows")
    String rows(
            @PathVariable String name,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam(defaultValue = "") String filter,
            @RequestParam(defaultValue = "NAME") SortOrder order,
            @RequestParam(defaultValue = "false") boolean deleted,
            @RequestParam(required = false) @Nullable PointInTime at,
            @RequestParam(defaultValue = "") String after,
            ConsoleSession session,
            Model model) {
        list(
                new FolderQuery(new Folder(name, prefix, at), filter, order, deleted && at == null),
                after,
                session,
                model);
        return after.isEmpty() ? "folder :: listing" : "folder :: rows";
    }

    private void list(FolderQuery query, String after, ConsoleSession session, Model model) {
        model.addAttribute("folder", query.folder());
        model.addAttribute("query", query);
        boolean fromHistory =
                query.deleted() && versioning(session, query.folder().bucket()).isEmpty();
        model.addAttribute("fromHistory", fromHistory);
        model.addAttribute(
                "listing",
                fromHistory
                        ? FolderListing.deletedInHistory(query, api.history(session))
                        : FolderListing.of(
                                query, after, s3.at(session, query.folder().at())));
    }

    /** Returns empty if the bucket never had versioning, or if the person may not know. */
    private Optional<BucketVersioningStatus> versioning(ConsoleSession session, String bucket) {
        return EmptyIfAccessDenied.get(() -> s3.as(session).getBucketVersioning(request -> request.bucket(bucket)))
                .map(GetBucketVersioningResponse::status);
    }
}
