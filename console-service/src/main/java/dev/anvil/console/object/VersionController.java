package dev.anvil.console.object;

import dev.anvil.client.BucketOverview;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.preview.Preview;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import software.amazon.awssdk.services.s3.S3Client;

/** Compares, restores and deletes versions of an object. */
@Controller
final class VersionController {
    private final S3ClientFactory s3;
    private final GatewayClient gateway;
    private final PreviewRenderer previews;

    VersionController(S3ClientFactory s3, GatewayClient gateway, PreviewRenderer previews) {
        this.s3 = s3;
        this.gateway = gateway;
        this.previews = previews;
    }

    /**
     * Shows the changed lines of a text file.
     *
     * @param from the earlier version; by default the one before the other
     */
    @GetMapping("/buckets/{bucket}/object/compare")
    String compare(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String from,
            @RequestParam String to,
            ConsoleSession session,
            HttpServletRequest request,
            Model model)
            throws IOException {
        S3Client client = s3.as(session);
        List<VersionEntry> versions = VersionEntry.list(client, bucket, key).stream()
                .filter(version -> !version.marker())
                .toList();
        VersionEntry later = find(versions.stream(), to);
        VersionEntry earlier = from.isEmpty()
                ? find(versions.stream().skip(versions.indexOf(later) + 1L), "")
                : find(versions.stream(), from);
        if (!previews.reserveComparison(earlier.size(), later.size(), request)) {
            throw new ProblemException(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "The console is busy",
                    "Other previews are being created. Try again in a moment.");
        }
        Optional<String> before = text(client, bucket, key, earlier);
        Optional<String> after = text(client, bucket, key, later);
        Folder folder = Folder.of(bucket, key);
        model.addAttribute("folder", folder);
        model.addAttribute("key", key);
        model.addAttribute("name", Folder.nameOf(key));
        model.addAttribute("versions", versions);
        model.addAttribute("earlier", earlier);
        model.addAttribute("later", later);
        model.addAttribute("readable", before.isPresent() && after.isPresent());
        model.addAttribute("same", before.equals(after));
        model.addAttribute(
                "frame",
                before.isPresent() && after.isPresent() && !before.equals(after)
                        ? previews.compare(before.get(), after.get(), request)
                        : null);
        model.addAttribute("truncated", Math.max(earlier.size(), later.size()) > Preview.MAX_BYTES);
        BucketOverview overview = BucketOverview.of(gateway.buckets(session), bucket, folder.prefix());
        model.addAttribute("bucket", overview);
        Breadcrumbs.add(folder, overview, gateway.buckets(session), model);
        return "compare";
    }

    /** @param id empty for the first one */
    private static VersionEntry find(Stream<VersionEntry> versions, String id) {
        return versions.filter(version -> id.isEmpty() || version.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.NOT_FOUND,
                        "There is no such version",
                        "It may have been deleted, or it is older than the versions that are shown."));
    }

    /** Returns the beginning of a version, or empty if it is not text. */
    private static Optional<String> text(S3Client client, String bucket, String key, VersionEntry version)
            throws IOException {
        return version.size() == 0
                ? Optional.of("")
                : Preview.decode(new ObjectRangeReader(client, bucket, key, version.id()).read(0, Preview.MAX_BYTES));
    }

    /** Copies an earlier version, which becomes the newest one. */
    @PostMapping("/buckets/{bucket}/object/restore")
    String restore(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam String version,
            ConsoleSession session,
            HttpServletResponse response) {
        s3.as(session)
                .copyObject(request -> request.sourceBucket(bucket)
                        .sourceKey(key)
                        .sourceVersionId(version)
                        .destinationBucket(bucket)
                        .destinationKey(key));
        FlashMessage.success(response, "Restored this version. It is the newest one now");
        return ObjectPageController.redirectTo(bucket, key);
    }

    /** Deletes one version for good. If it is a delete marker, the object appears again. */
    @PostMapping("/buckets/{bucket}/object/delete-version")
    String delete(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam String version,
            ConsoleSession session,
            HttpServletResponse response) {
        S3Client client = s3.as(session);
        boolean marker = Boolean.TRUE.equals(
                client.deleteObject(request -> request.bucket(bucket).key(key).versionId(version))
                        .deleteMarker());
        FlashMessage.success(response, marker ? "Restored " + Folder.nameOf(key) : "Deleted the version");
        return VersionEntry.list(client, bucket, key).isEmpty()
                ? "redirect:" + new FolderQuery(Folder.of(bucket, key), "", SortOrder.NAME, false).page()
                : ObjectPageController.redirectTo(bucket, key);
    }
}
