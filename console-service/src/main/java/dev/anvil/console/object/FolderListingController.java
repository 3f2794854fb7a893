package dev.anvil.console.object;

import dev.anvil.api.v1.FindFilter;
import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FolderSum;
import dev.anvil.api.v1.History;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.console.limit.ConsoleMemoryLimits;
import dev.anvil.console.page.Problem;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.PointInTime;
import io.grpc.StatusRuntimeException;
import jakarta.servlet.http.HttpServletRequest;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.GetBucketVersioningResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Shows the content of a folder page by page, so that its size does not matter. */
@Controller
final class FolderListingController {
    /** A page of 1,000 long keys, as XML and as objects. */
    private static final int PAGE_MEMORY_BYTES = 4 << 20;

    private static final int MAX_MATCHES = 20;
    private static final Matches NO_MATCHES = new Matches(List.of(), 0, null);

    private final S3ClientFactory s3;
    private final GatewayClient gateway;
    private final ConsoleMemoryLimits memory;
    private final InstantSource clock;

    FolderListingController(
            S3ClientFactory s3, GatewayClient gateway, ConsoleMemoryLimits memory, InstantSource clock) {
        this.s3 = s3;
        this.gateway = gateway;
        this.memory = memory;
        this.clock = clock;
    }

    /** A part of the size of a folder. */
    record Size(
            long files,
            long bytes,
            boolean restricted,
            @Nullable String next) {}

    /** A part of the result of a search, for the command palette. */
    record Matches(
            List<ListingEntry> entries,
            long searched,
            @Nullable String next) {}

    @GetMapping("/buckets/{bucket}")
    String folder(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam(defaultValue = "") String filter,
            @RequestParam(defaultValue = "NAME") SortOrder order,
            @RequestParam(defaultValue = "false") boolean deleted,
            @RequestParam(required = false) @Nullable PointInTime at,
            ConsoleSession session,
            HttpServletRequest request,
            Model model) {
        FolderQuery query = new FolderQuery(
                new Folder(bucket, prefix, at), filter, order, deleted && at == null, SearchField.valuesIn(request));
        list(query, "", session, request, model);
        BucketOverview description = BucketOverview.of(
                gateway.buckets(session), bucket, query.folder().prefix());
        model.addAttribute("bucket", at == null ? description : description.withoutObjectChanges());
        Optional<History> history = gateway.historyOf(session, bucket, description);
        model.addAttribute("history", history.orElse(null));
        model.addAttribute(
                "bursts", history.isPresent() && !query.deleted() ? gateway.bursts(session, bucket) : List.of());
        Breadcrumbs.add(query.folder(), description, gateway.buckets(session), model);
        model.addAttribute("mayRestore", description.allowsRestores());
        Optional<BucketVersioningStatus> versioning = versioning(session, bucket);
        model.addAttribute("versioned", versioning.equals(Optional.of(BucketVersioningStatus.ENABLED)));
        model.addAttribute("hasVersions", versioning.isPresent() && at == null);
        model.addAttribute("searchFields", SearchField.values());
        return "folder";
    }

    /**
     * Returns the next rows, while the person scrolls. Templates see path variables too, and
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
            HttpServletRequest request,
            Model model) {
        list(
                new FolderQuery(
                        new Folder(name, prefix, at),
                        filter,
                        order,
                        deleted && at == null,
                        SearchField.valuesIn(request)),
                after,
                session,
                request,
                model);
        return "folder :: rows";
    }

    @GetMapping("/buckets/{bucket}/size")
    @ResponseBody
    Size size(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam(required = false) @Nullable PointInTime at,
            @RequestParam(defaultValue = "") String after,
            ConsoleSession session) {
        FindResponse page = gateway.history(session)
                .find(FolderSearch.requestFor(new Folder(bucket, prefix, at))
                        // Some tools create an empty object for each folder, which has no name and is not a file.
                        .setFilter(FindFilter.newBuilder().setName("?*"))
                        .setSumDepth(0)
                        .setPageToken(after)
                        .build());
        FolderSum sum = page.getSumsCount() == 0 ? FolderSum.getDefaultInstance() : page.getSums(0);
        String next = page.getNextPageToken();
        return new Size(sum.getObjects(), sum.getBytes(), page.getRestricted(), next.isEmpty() ? null : next);
    }

    @GetMapping("/buckets/{bucket}/matches")
    @ResponseBody
    Matches matches(
            @PathVariable String bucket,
            @RequestParam String filter,
            @RequestParam(defaultValue = "") String after,
            ConsoleSession session,
            HttpServletRequest request) {
        reservePage(request);
        FolderQuery query = new FolderQuery(new Folder(bucket, ""), filter, SortOrder.NAME, false);
        try {
            return EmptyIfAccessDenied.get(() -> listOrSearch(query, after, session))
                    .map(found -> new Matches(
                            found.entries().stream().limit(MAX_MATCHES).toList(),
                            found.searched() == null ? 0 : found.searched().files(),
                            found.next()))
                    .orElse(NO_MATCHES);
        } catch (StatusRuntimeException e) {
            // The palette tries all buckets, but the console can open only those of its own region.
            if (RefusalReasonTrailer.reasonOf(e).equals("WRONG_REGION")) {
                return NO_MATCHES;
            }
            throw e;
        }
    }

    /** Returns the links to the previous and the next file. */
    @GetMapping("/buckets/{bucket}/neighbours")
    String neighbours(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "NAME") SortOrder order,
            @RequestParam(required = false) @Nullable PointInTime at,
            ConsoleSession session,
            HttpServletRequest request,
            Model model) {
        reservePage(request);
        FolderQuery query = new FolderQuery(Folder.of(bucket, key).shownAt(at), "", order, false);
        model.addAttribute("query", query);
        model.addAttribute(
                "neighbours",
                EmptyIfAccessDenied.get(() -> AdjacentObjectKeys.of(query, key, s3.at(session, at)))
                        .orElse(new AdjacentObjectKeys(null, null)));
        return "object :: neighbours";
    }

    private void reservePage(HttpServletRequest request) {
        memory.previews().reservePage(request, PAGE_MEMORY_BYTES);
    }

    private void list(
            FolderQuery query, String after, ConsoleSession session, HttpServletRequest request, Model model) {
        PointInTime at = query.folder().at();
        if (at != null || query.isSearch() || query.deleted() || query.order() != SortOrder.NAME) {
            reservePage(request);
        }
        model.addAttribute("folder", query.folder());
        model.addAttribute("query", query);
        boolean fromHistory = query.deleted()
                && (query.isSearch()
                        || versioning(session, query.folder().bucket()).isEmpty());
        model.addAttribute("fromHistory", fromHistory);
        model.addAttribute(
                "listing",
                fromHistory && !query.isSearch()
                        ? FolderListing.deletedInHistory(query, gateway.history(session), request)
                        : listOrOfferUploads(query, after, session, model));
        model.addAttribute(
                "laterChanges",
                at == null
                        ? LaterChanges.NONE
                        : EmptyIfAccessDenied.get(() -> LaterChanges.of(query.folder(), at, gateway.history(session)))
                                .orElse(LaterChanges.NONE));
    }

    private FolderListing listOrSearch(FolderQuery query, String after, ConsoleSession session) {
        S3Client client = s3.at(session, query.folder().at());
        return query.isSearch()
                ? new FolderSearch(query, client, gateway.history(session)::find).part(after, clock.instant())
                : FolderListing.of(query, after, client);
    }

    /** People who may upload into a folder but not list it get its page without the files. */
    private FolderListing listOrOfferUploads(FolderQuery query, String after, ConsoleSession session, Model model) {
        if (!query.fields().isEmpty()) {
            // The refusal names the permission that a filter needs.
            return listOrSearch(query, after, session);
        }
        Folder folder = query.folder();
        return EmptyIfAccessDenied.get(() -> listOrSearch(query, after, session))
                .orElseGet(() -> {
                    boolean mayUpload = !folder.isPast()
                            && EmptyIfAccessDenied.get(() -> BucketOverview.of(
                                            gateway.buckets(session), folder.bucket(), folder.prefix()))
                                    .filter(access -> access.allows("object:write") && !access.allows("object:list"))
                                    .isPresent();
                    if (!mayUpload) {
                        explainLockOut(query, session);
                        throw new ProblemException(
                                HttpStatus.FORBIDDEN,
                                "You do not have permission",
                                "You may not list these files. The page Buckets shows the folders that you can use.");
                    }
                    model.addAttribute("uploadOnly", true);
                    return new FolderListing(List.of(), null, false);
                });
    }

    /** Throws the refusal that names the way out, if the bucket policy locks the person out. */
    private void explainLockOut(FolderQuery query, ConsoleSession session) {
        Folder folder = query.folder();
        try {
            var _ = FolderListing.of(query, "", s3.at(session, folder.at()));
        } catch (S3Exception e) {
            // The caller reports all other refusals.
            if (Problem.isLockOut(e)) {
                throw e;
            }
        }
    }

    /** Returns empty if the bucket never had versioning, or if the person may not know. */
    private Optional<BucketVersioningStatus> versioning(ConsoleSession session, String bucket) {
        return EmptyIfAccessDenied.get(() -> s3.as(session).getBucketVersioning(request -> request.bucket(bucket)))
                .map(GetBucketVersioningResponse::status);
    }
}
