package dev.anvil.console.object;

import dev.anvil.console.limit.ConsoleMemoryLimits;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Uploads files: small ones with one request, others in parts, which the script of the page can repeat or resume. */
@RestController
@RequestMapping("/buckets/{bucket}/uploads")
final class UploadController {
    /** The buffers of an upload, which is signed in parts. */
    private static final int MEMORY_BYTES = 256 << 10;

    private static final int MAX_CHECKED_KEYS = 100;

    private final S3ClientFactory s3;
    private final ConsoleMemoryLimits memory;

    UploadController(S3ClientFactory s3, ConsoleMemoryLimits memory) {
        this.s3 = s3;
        this.memory = memory;
    }

    record Upload(String id) {}

    /** A part that the gateway has stored. */
    record StoredPart(int number, long size) {}

    /** Returns the keys that an upload would replace, as far as the person may know. */
    @PostMapping("/existing")
    List<String> existing(
            @PathVariable String bucket,
            @org.springframework.web.bind.annotation.RequestBody List<String> keys,
            ConsoleSession session) {
        if (keys.size() > MAX_CHECKED_KEYS) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "Too many files", "Reload the page and try again.");
        }
        S3Client client = s3.as(session);
        String prefix = keys.stream().reduce(UploadController::commonPrefix).orElse("");
        if (keys.isEmpty() || isUnused(client, bucket, prefix)) {
            return List.of();
        }
        return keys.stream().filter(key -> exists(client, bucket, key)).toList();
    }

    private static String commonPrefix(String first, String second) {
        int end = Arrays.mismatch(first.toCharArray(), second.toCharArray());
        return end < 0 ? first : first.substring(0, first.lastIndexOf('/', end - 1) + 1);
    }

    /** Spares a request for each file of a new folder. */
    private static boolean isUnused(S3Client client, String bucket, String prefix) {
        return EmptyIfAccessDenied.get(() -> client.listObjectsV2(
                        list -> list.bucket(bucket).prefix(prefix).maxKeys(1)))
                .filter(page -> page.contents().isEmpty() && !Boolean.TRUE.equals(page.isTruncated()))
                .isPresent();
    }

    private static boolean exists(S3Client client, String bucket, String key) {
        try {
            var _ = client.headObject(head -> head.bucket(bucket).key(key));
            return true;
        } catch (S3Exception e) {
            // The condition of the upload still protects a file that cannot be read.
            if (HttpStatusCode.valueOf(e.statusCode()).is4xxClientError()) {
                return false;
            }
            throw e;
        }
    }

    /** @param keep whether the upload fails with 412 instead of replacing a file */
    @PutMapping("/whole")
    void putWhole(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String type,
            @RequestParam(defaultValue = "false") boolean keep,
            ConsoleSession session,
            HttpServletRequest request)
            throws IOException {
        try {
            s3.as(session)
                    .putObject(
                            put -> put.bucket(bucket)
                                    .key(key)
                                    .contentType(type.isEmpty() ? null : type)
                                    .ifNoneMatch(keep ? "*" : null),
                            body(request));
        } catch (S3Exception e) {
            refuseAfterContent(request, e);
        }
    }

    @PostMapping
    Upload begin(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String type,
            ConsoleSession session) {
        return new Upload(s3.as(session)
                .createMultipartUpload(
                        create -> create.bucket(bucket).key(key).contentType(type.isEmpty() ? null : type))
                .uploadId());
    }

    @PutMapping("/{upload}/{number}")
    void putPart(
            @PathVariable String bucket,
            @PathVariable String upload,
            @PathVariable int number,
            @RequestParam String key,
            ConsoleSession session,
            HttpServletRequest request)
            throws IOException {
        try {
            s3.as(session)
                    .uploadPart(
                            part -> part.bucket(bucket)
                                    .key(key)
                                    .uploadId(upload)
                                    .partNumber(number),
                            body(request));
        } catch (S3Exception e) {
            refuseAfterContent(request, e);
        }
    }

    @GetMapping("/{upload}")
    @ReservesMemory
    List<StoredPart> parts(
            @PathVariable String bucket,
            @PathVariable String upload,
            @RequestParam String key,
            ConsoleSession session) {
        return storedParts(s3.as(session), bucket, key, upload)
                .map(part -> new StoredPart(part.partNumber(), part.size()))
                .toList();
    }

    @PostMapping("/{upload}/complete")
    @ReservesMemory
    void complete(
            @PathVariable String bucket,
            @PathVariable String upload,
            @RequestParam String key,
            @RequestParam(defaultValue = "false") boolean keep,
            ConsoleSession session) {
        S3Client client = s3.as(session);
        List<CompletedPart> parts = storedParts(client, bucket, key, upload)
                .map(part -> CompletedPart.builder()
                        .partNumber(part.partNumber())
                        .eTag(part.eTag())
                        .build())
                .toList();
        client.completeMultipartUpload(complete -> complete.bucket(bucket)
                .key(key)
                .uploadId(upload)
                .ifNoneMatch(keep ? "*" : null)
                .multipartUpload(all -> all.parts(parts)));
    }

    @DeleteMapping("/{upload}")
    void abort(
            @PathVariable String bucket,
            @PathVariable String upload,
            @RequestParam String key,
            ConsoleSession session) {
        s3.as(session)
                .abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(upload));
    }

    /** Browsers do not read a response before they have sent the content, and would report a broken connection. */
    private static void refuseAfterContent(HttpServletRequest request, S3Exception refusal) throws IOException {
        if (HttpStatusCode.valueOf(refusal.statusCode()).is4xxClientError()) {
            request.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
        throw refusal;
    }

    /** Requests each page when it is needed. */
    private static Stream<Part> storedParts(S3Client client, String bucket, String key, String upload) {
        return client.listPartsPaginator(list -> list.bucket(bucket).key(key).uploadId(upload)).parts().stream();
    }

    /** The content is read once, while it is sent. After a failure the browser repeats the request. */
    private RequestBody body(HttpServletRequest request) throws IOException {
        long length = request.getContentLengthLong();
        if (length < 0) {
            throw new ProblemException(
                    HttpStatus.LENGTH_REQUIRED, "The size is unknown", "The browser must declare the size of a file.");
        }
        memory.transfers().reserve(request, MEMORY_BYTES);
        return RequestBody.fromInputStream(request.getInputStream(), length);
    }
}
