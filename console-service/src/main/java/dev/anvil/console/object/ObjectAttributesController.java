package dev.anvil.console.object;

import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.NameValueLinesCodec;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectAclResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.MetadataDirective;
import software.amazon.awssdk.services.s3.model.Tag;

/** Changes the tags and the metadata of an object. */
@Controller
final class ObjectAttributesController {
    /** S3 sends metadata in headers, which cannot contain other characters. */
    private static final Pattern NAMES = Pattern.compile("[A-Za-z0-9._-]+");

    private static final Pattern VALUES = Pattern.compile("[\\x20-\\x7e]*");

    private final S3ClientFactory s3;
    private final InstantSource clock;

    ObjectAttributesController(S3ClientFactory s3, InstantSource clock) {
        this.s3 = s3;
        this.clock = clock;
    }

    /** @param tags one tag in each line, as {@code name=value} */
    @PostMapping("/buckets/{bucket}/object/tags")
    String tag(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String tags,
            ConsoleSession session,
            HttpServletResponse response) {
        var tagSet = NameValueLinesCodec.parse(tags).entrySet().stream()
                .map(tag ->
                        Tag.builder().key(tag.getKey()).value(tag.getValue()).build())
                .toList();
        s3.as(session)
                .putObjectTagging(request -> request.bucket(bucket).key(key).tagging(set -> set.tagSet(tagSet)));
        FlashMessage.success(response, "Saved the tags");
        return ObjectPageController.redirectTo(bucket, key);
    }

    /**
     * Copies the object onto itself, which is the only way to change metadata in S3.
     *
     * @param metadata the person's own metadata, one in each line, as {@code name=value}
     */
    @PostMapping("/buckets/{bucket}/object/metadata")
    String change(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam String type,
            @RequestParam(defaultValue = "") String cache,
            @RequestParam(defaultValue = "") String metadata,
            ConsoleSession session,
            HttpServletResponse response) {
        Map<String, String> userMetadata = NameValueLinesCodec.parse(metadata);
        userMetadata
                .keySet()
                .forEach(name -> require(NAMES, name, "Names consist of letters, digits, hyphens and periods."));
        Stream.concat(userMetadata.values().stream(), Stream.of(type, cache))
                .forEach(value ->
                        require(VALUES, value, "Only ASCII characters are possible. Tags may contain others."));
        S3Client client = s3.as(session);
        HeadObjectResponse head =
                client.headObject(request -> request.bucket(bucket).key(key));
        GetObjectAclResponse access =
                client.getObjectAcl(request -> request.bucket(bucket).key(key));
        client.copyObject(copy(head, userMetadata, clock.instant())
                .sourceBucket(bucket)
                .sourceKey(key)
                .destinationBucket(bucket)
                .destinationKey(key)
                .contentType(type.strip())
                .cacheControl(cache.isBlank() ? null : cache.strip())
                .build());
        if (access.grants().size() > 1) {
            client.putObjectAcl(request -> request.bucket(bucket)
                    .key(key)
                    .accessControlPolicy(policy -> policy.owner(access.owner()).grants(access.grants())));
        }
        FlashMessage.success(response, "Saved the metadata");
        return ObjectPageController.redirectTo(bucket, key);
    }

    private static void require(Pattern allowed, String text, String explanation) {
        if (!allowed.matcher(text).matches()) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "Metadata cannot contain '" + text + "'", explanation);
        }
    }

    /** S3 copies the tags, but not the other metadata if some of it is replaced. So the request repeats all of it. */
    static CopyObjectRequest.Builder copy(HeadObjectResponse head, Map<String, String> metadata, Instant now) {
        CopyObjectRequest.Builder copy = CopyObjectRequest.builder()
                .copySourceIfMatch(head.eTag())
                .metadataDirective(MetadataDirective.REPLACE)
                .metadata(metadata)
                .contentDisposition(head.contentDisposition())
                .contentEncoding(head.contentEncoding())
                .contentLanguage(head.contentLanguage())
                .websiteRedirectLocation(head.websiteRedirectLocation())
                .storageClass(head.storageClassAsString())
                .serverSideEncryption(head.serverSideEncryption())
                .ssekmsKeyId(head.ssekmsKeyId())
                .bucketKeyEnabled(head.bucketKeyEnabled())
                .objectLockLegalHoldStatus(head.objectLockLegalHoldStatus());
        if (head.expiresString() != null) {
            copy.overrideConfiguration(settings -> settings.putHeader("Expires", head.expiresString()));
        }
        // S3 refuses a retention that has ended.
        return head.objectLockRetainUntilDate() == null
                        || head.objectLockRetainUntilDate().isBefore(now)
                ? copy
                : copy.objectLockMode(head.objectLockMode())
                        .objectLockRetainUntilDate(head.objectLockRetainUntilDate());
    }
}
