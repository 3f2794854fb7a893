package dev.anvil.console.object;

import dev.anvil.console.limit.ConsoleMemory;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import org.springframework.http.HttpStatus;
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

/** Uploads files: small ones with one request, others in parts, which the script of the page can repeat or resume. */
@RestController
@RequestMapping("/buckets/{bucket}/uploads")
final class UploadController {
    /** The buffers of an upload, which is signed in parts. */
    private static final int MEMORY_BYTES = 256 << 10;

    private final S3ClientFactory s3;
    private final ConsoleMemory memory;

    UploadController(S3ClientFactory s3, ConsoleMemory memory) {
        this.s3 = s3;
        this.memory = memory;
    }

    record Upload(String id) {}

    /** A part that the gateway has stored. */
    record StoredPart(int number, long size) {}

    @PutMapping("/whole")
    void putWhole(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String type,
            ConsoleSession session,
            HttpServletRequest request)
            throws IOException {
        s3.as(session)
                .putObject(put -> put.bucket(bucket).key(key).contentType(type.isEmpty() ? null : type), body(request));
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
        s3.as(session)
                .uploadPart(
                        part -> part.bucket(bucket).key(key).uploadId(upload).partNumber(number), body(request));
    }

    @GetMapping("/{upload}")
    List<StoredPart> parts(
            @PathVariable String bucket,
            @PathVariable String upload,
            @RequestParam String key,
            ConsoleSession session) {
        return stored(s3.as(session), bucket, key, upload).stream()
                .map(part -> new StoredPart(part.partNumber(), part.size()))
                .toList();
    }

    @PostMapping("/{upload}/complete")
    void complete(
            @PathVariable String bucket,
            @PathVariable String upload,
            @RequestParam String key,
            ConsoleSession session) {
        S3Client client = s3.as(session);
        List<CompletedPart> parts = stored(client, bucket, key, upload).stream()
                .map(part -> CompletedPart.builder()
                        .partNumber(part.partNumber())
                        .eTag(part.eTag())
                        .build())
                .toList();
        client.completeMultipartUpload(
                complete -> complete.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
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

    private static List<Part> stored(S3Client client, String bucket, String key, String upload) {
        return client.listPartsPaginator(list -> list.bucket(bucket).key(key).uploadId(upload)).parts().stream()
                .toList();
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
