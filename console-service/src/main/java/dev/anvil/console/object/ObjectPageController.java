package dev.anvil.console.object;

import dev.anvil.api.v1.History;
import dev.anvil.client.BucketOverview;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.NameValueLinesCodec;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.preview.FileKind;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.PointInTime;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The page of an object: preview, properties, tags, retention and versions. */
@Controller
final class ObjectPageController {
    private static final int DAY_SECONDS = 86_400;

    private final S3ClientFactory s3;
    private final GatewayClient gateway;
    private final PreviewRenderer previews;
    private final InstantSource clock;

    ObjectPageController(S3ClientFactory s3, GatewayClient gateway, PreviewRenderer previews, InstantSource clock) {
        this.s3 = s3;
        this.gateway = gateway;
        this.previews = previews;
        this.clock = clock;
    }

    @GetMapping("/buckets/{bucket}/object")
    String object(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String version,
            @RequestParam(required = false) @Nullable PointInTime at,
            @RequestParam(defaultValue = "NAME") SortOrder order,
            ConsoleSession session,
            HttpServletRequest request,
            Model model)
            throws IOException {
        S3Client client = s3.at(session, at);
        Folder folder = Folder.of(bucket, key).shownAt(at);
        BucketOverview bucketAccess = BucketOverview.of(gateway.buckets(session), bucket, folder.prefix());
        List<VersionEntry> versions = folder.isPast()
                ? List.of()
                : permitted(() -> VersionEntry.list(client, bucket, key)).orElse(List.of());
        model.addAttribute("folder", folder);
        Breadcrumbs.add(folder, bucketAccess, gateway.buckets(session), model);
        model.addAttribute("key", key);
        model.addAttribute("order", order);
        model.addAttribute("name", Folder.nameOf(key));
        model.addAttribute("version", version);
        model.addAttribute("bucket", folder.isPast() ? bucketAccess.withoutObjectChanges() : bucketAccess);
        Optional<History> history = gateway.historyOf(session, bucket, bucketAccess);
        List<EditRow> edits = history.isPresent() ? EditRow.of(gateway.edits(session, bucket, key)) : List.of();
        model.addAttribute("history", history.orElse(null));
        model.addAttribute("edits", edits);
        model.addAttribute("mayRestore", bucketAccess.allowsRestores());
        model.addAttribute("versions", versions);
        FileKind kind = FileKind.of(key);
        model.addAttribute("kind", kind);
        if (version.isEmpty() && !versions.isEmpty() && versions.getFirst().marker()) {
            return "deleted-object";
        }
        String versionId = version.isEmpty() ? null : version;
        HeadObjectResponse head;
        try {
            head = client.headObject(get -> get.bucket(bucket).key(key).versionId(versionId));
        } catch (NoSuchKeyException e) {
            if (version.isEmpty()
                    && !folder.isPast()
                    && versions.isEmpty()
                    && !edits.isEmpty()
                    && edits.getFirst().isDeletion()) {
                return "deleted-object";
            }
            throw e;
        }
        model.addAttribute("head", head);
        model.addAttribute("metadata", NameValueLinesCodec.format(head.metadata()));
        model.addAttribute(
                "versioned",
                !folder.isPast() && permitted(() -> isVersioned(client, bucket)).orElse(false));
        model.addAttribute(
                "tags",
                permitted(() -> client.getObjectTagging(
                                        get -> get.bucket(bucket).key(key).versionId(versionId))
                                .tagSet())
                        .orElse(List.of()));
        model.addAttribute(
                "lockable",
                !folder.isPast() && permitted(() -> isLockable(client, bucket)).orElse(false));
        previews.add(new ObjectRangeReader(client, bucket, key, versionId), kind, head.contentLength(), request, model);
        return "object";
    }

    /** Information that needs a permission of its own is left out if the person does not have it. */
    private static <T> Optional<T> permitted(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (S3Exception e) {
            if (e.statusCode() == HttpStatus.FORBIDDEN.value() || e.statusCode() == HttpStatus.NOT_FOUND.value()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean isVersioned(S3Client client, String bucket) {
        return client.getBucketVersioning(request -> request.bucket(bucket)).status() == BucketVersioningStatus.ENABLED;
    }

    private static boolean isLockable(S3Client client, String bucket) {
        return client.getObjectLockConfiguration(request -> request.bucket(bucket))
                        .objectLockConfiguration()
                        .objectLockEnabled()
                == ObjectLockEnabled.ENABLED;
    }

    /** @param until a local time in the time zone of the browser */
    @PostMapping("/buckets/{bucket}/object/lock")
    String lock(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String mode,
            @RequestParam(defaultValue = "") String until,
            @RequestParam(defaultValue = "UTC") String zone,
            @RequestParam(defaultValue = "false") boolean hold,
            ConsoleSession session,
            HttpServletResponse response) {
        S3Client client = s3.as(session);
        if (!until.isEmpty()) {
            try {
                var end = LocalDateTime.parse(until).atZone(ZoneId.of(zone)).toInstant();
                client.putObjectRetention(request -> request.bucket(bucket)
                        .key(key)
                        .retention(retention -> retention
                                .mode(ObjectLockRetentionMode.fromValue(mode))
                                .retainUntilDate(end)));
            } catch (DateTimeException _) {
                throw new ProblemException(
                        HttpStatus.BAD_REQUEST, "The date is not valid", "Choose a date and a time in the future.");
            }
        }
        client.putObjectLegalHold(request -> request.bucket(bucket)
                .key(key)
                .legalHold(lock -> lock.status(hold ? ObjectLockLegalHoldStatus.ON : ObjectLockLegalHoldStatus.OFF)));
        FlashMessage.success(response, "Saved the retention");
        return redirectTo(bucket, key);
    }

    /** Returns a fragment with a link that works without credentials until it expires. */
    @GetMapping("/buckets/{bucket}/object/share")
    String share(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String version,
            @RequestParam(defaultValue = "3600") int seconds,
            ConsoleSession session,
            Model model) {
        SharedLink link = SharedLink.create(s3, session, bucket, key, version, seconds, clock.instant());
        model.addAttribute("link", link);
        return "share :: link";
    }

    /** Returns a link for a day, which the browser copies. */
    @GetMapping("/buckets/{bucket}/object/link")
    @ResponseBody
    Map<String, String> link(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String version,
            ConsoleSession session) {
        SharedLink link = SharedLink.create(s3, session, bucket, key, version, DAY_SECONDS, clock.instant());
        return Map.of("url", link.url(), "expires", link.expires().toString());
    }

    static String redirectTo(String bucket, String key) {
        return "redirect:" + Folder.of(bucket, key).objectPage(key);
    }
}
