package dev.anvil.console.bucket;

import dev.anvil.api.v1.Bucket;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.DeletedBucket;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.ListAllowedFoldersRequest;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.api.v1.ListDeletedBucketsRequest;
import dev.anvil.client.BucketOverview;
import dev.anvil.client.Listings;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** All buckets that the person may see. */
@Controller
final class BucketsController {
    private static final int MAX_SHOWN = 500;
    private static final int MAX_DELETED_SHOWN = 10;

    /** With more buckets, the page has a search field. */
    private static final int MAX_WITHOUT_SEARCH = 10;

    private final S3ClientFactory s3;
    private final GatewayClient gateway;

    BucketsController(S3ClientFactory s3, GatewayClient gateway) {
        this.s3 = s3;
        this.gateway = gateway;
    }

    @GetMapping("/buckets")
    @ReservesMemory
    String buckets(@RequestParam(defaultValue = "") String q, ConsoleSession session, Model model) {
        BucketServiceBlockingStub buckets = gateway.buckets(session);
        String query = q.strip().toLowerCase(Locale.ROOT);
        // Some people may only read objects whose names they know.
        List<Bucket> shown = EmptyIfAccessDenied.get(() -> Listings.ownBuckets(buckets, "")
                        .filter(bucket -> bucket.getName().contains(query))
                        .limit(MAX_SHOWN)
                        .toList())
                .orElse(List.of());
        model.addAttribute("buckets", shown);
        Set<String> listed = shown.stream().map(Bucket::getName).collect(Collectors.toSet());
        model.addAttribute(
                "folders",
                buckets.listAllowedFolders(ListAllowedFoldersRequest.getDefaultInstance()).getFoldersList().stream()
                        .filter(folder -> !folder.getPrefix().isEmpty() || !listed.contains(folder.getBucketName()))
                        .filter(folder -> folder.getBucketName().contains(query))
                        .toList());
        model.addAttribute("q", q);
        model.addAttribute("many", !query.isEmpty() || shown.size() > MAX_WITHOUT_SEARCH);
        model.addAttribute("most", MAX_SHOWN);
        boolean mayCreate = EmptyIfAccessDenied.get(() -> buckets.listBuckets(
                                ListBucketsRequest.newBuilder().setPageSize(1).build())
                        .getMayCreate())
                .orElse(false);
        model.addAttribute("mayCreate", mayCreate);
        model.addAttribute("deleted", mayCreate ? deleted(session, query) : List.of());
        return "buckets";
    }

    private List<DeletedBucket> deleted(ConsoleSession session, String query) {
        return EmptyIfAccessDenied.get(() -> gateway.history(session)
                        .listDeletedBuckets(ListDeletedBucketsRequest.getDefaultInstance())
                        .getBucketsList())
                .orElse(List.of())
                .stream()
                .filter(bucket -> bucket.getName().contains(query))
                .limit(MAX_DELETED_SHOWN)
                .toList();
    }

    /** The rest of a row, which is loaded when the row becomes visible. */
    @GetMapping("/buckets/{bucket}/summary")
    String summary(@PathVariable String bucket, ConsoleSession session, Model model) {
        Optional<BucketOverview> usage =
                EmptyIfAccessDenied.get(() -> BucketOverview.of(gateway.buckets(session), bucket, ""));
        model.addAttribute("bucket", usage.orElse(null));
        model.addAttribute(
                "branch",
                usage.flatMap(access -> gateway.historyOf(session, bucket, access))
                        .filter(History::hasBranch)
                        .map(History::getBranch)
                        .orElse(null));
        return "buckets :: summary";
    }

    @PostMapping("/buckets")
    String create(
            @RequestParam String name,
            @RequestParam(defaultValue = "false") boolean versions,
            @RequestParam(defaultValue = "false") boolean lock,
            ConsoleSession session,
            HttpServletResponse response) {
        String bucket = name.strip();
        S3Client client = s3.as(session);
        refuseExisting(client, bucket);
        client.createBucket(request -> request.bucket(bucket).objectLockEnabledForBucket(lock ? true : null));
        if (versions && !lock) {
            client.putBucketVersioning(request -> request.bucket(bucket)
                    .versioningConfiguration(settings -> settings.status(BucketVersioningStatus.ENABLED)));
        }
        FlashMessage.success(response, "Created the bucket " + bucket);
        return "redirect:/buckets/" + bucket;
    }

    /** S3 reports success if the person has the bucket already, and the next request would change its versioning. */
    private static void refuseExisting(S3Client client, String bucket) {
        try {
            client.headBucket(request -> request.bucket(bucket));
        } catch (S3Exception _) {
            // The bucket does not exist, or belongs to others. In that case S3 refuses to create it.
            return;
        }
        throw new ProblemException(
                HttpStatus.CONFLICT, "The bucket " + bucket + " exists already", "Choose another name.");
    }

    @PostMapping("/buckets/{bucket}/remove")
    String remove(@PathVariable String bucket, ConsoleSession session, HttpServletResponse response) {
        s3.as(session).deleteBucket(request -> request.bucket(bucket));
        FlashMessage.success(response, "Deleted the bucket " + bucket);
        return "redirect:/buckets";
    }
}
