package dev.anvil.console.object;

import dev.anvil.console.limit.ConsoleMemoryLimits;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.preview.FileKind;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.PointInTime;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Passes the content of objects to the browser. Content is either downloaded, or shown with a type that cannot contain
 * scripts and in a sandbox, so that it never runs in the origin of the console.
 */
@Controller
final class ObjectDownloadController {
    private static final String SANDBOX_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox; frame-ancestors 'self'";

    /** Browsers show no PDF in a sandbox. Scripts in a PDF have no access to the page. */
    private static final String PDF_POLICY = "frame-ancestors 'self'";

    /** Buffers, and a part of the connections: slow downloads cannot use all of them. */
    private static final int MEMORY_BYTES = 192 << 10;

    private final S3ClientFactory s3;
    private final ConsoleMemoryLimits memory;

    ObjectDownloadController(S3ClientFactory s3, ConsoleMemoryLimits memory) {
        this.s3 = s3;
        this.memory = memory;
    }

    @GetMapping("/buckets/{bucket}/content")
    void content(
            @PathVariable String bucket,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String version,
            @RequestParam(defaultValue = "false") boolean show,
            @RequestParam(required = false) @Nullable PointInTime at,
            @RequestHeader(name = HttpHeaders.RANGE, required = false) @Nullable String range,
            @RequestHeader(name = HttpHeaders.IF_RANGE, required = false) @Nullable String ifRange,
            ConsoleSession session,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        ScriptFetchGuard.refuseScripts(request);
        memory.transfers().reserve(request, MEMORY_BYTES);
        GetObjectRequest objectRequest = GetObjectRequest.builder()
                .bucket(bucket)
                .key(key)
                .versionId(version.isEmpty() ? null : version)
                .range(range)
                .ifMatch(range == null ? null : ifRange)
                .build();
        try (ResponseInputStream<GetObjectResponse> content = open(s3.at(session, at), objectRequest, response)) {
            if (content == null) {
                return;
            }
            GetObjectResponse object = content.response();
            response.setStatus(
                    object.contentRange() == null ? HttpStatus.OK.value() : HttpStatus.PARTIAL_CONTENT.value());
            response.setContentLengthLong(object.contentLength());
            response.setHeader(HttpHeaders.CONTENT_RANGE, object.contentRange());
            response.setHeader(HttpHeaders.ACCEPT_RANGES, "bytes");
            response.setHeader(HttpHeaders.ETAG, object.eTag());
            setContentHeaders(key, show && FileKind.of(key).isMedia(), response);
            boolean complete = false;
            try {
                if (!request.getMethod().equals("HEAD")) {
                    content.transferTo(response.getOutputStream());
                    complete = true;
                }
            } finally {
                if (!complete) {
                    content.abort();
                }
            }
        }
    }

    private static void setContentHeaders(String key, boolean inline, HttpServletResponse response) {
        boolean pdf = FileKind.of(key) == FileKind.PDF;
        response.setHeader("Content-Security-Policy", inline && pdf ? PDF_POLICY : SANDBOX_POLICY);
        response.setHeader("X-Frame-Options", "SAMEORIGIN");
        response.setContentType(inline ? FileKind.typeOf(key) : "application/octet-stream");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                (inline ? ContentDisposition.inline() : ContentDisposition.attachment())
                        .filename(Folder.nameOf(key), StandardCharsets.UTF_8)
                        .build()
                        .toString());
    }

    /** Returns nothing if the range is outside of the object; the response then says so. */
    private static @Nullable ResponseInputStream<GetObjectResponse> open(
            S3Client client, GetObjectRequest objectRequest, HttpServletResponse response) {
        try {
            return client.getObject(objectRequest);
        } catch (S3Exception e) {
            if (e.statusCode() == HttpStatus.PRECONDITION_FAILED.value()) {
                // The object has changed since the browser loaded its first part.
                return client.getObject(
                        objectRequest.toBuilder().range(null).ifMatch(null).build());
            }
            if (e.statusCode() == HttpStatus.REQUESTED_RANGE_NOT_SATISFIABLE.value()) {
                response.setStatus(e.statusCode());
                return null;
            }
            throw e;
        }
    }
}
