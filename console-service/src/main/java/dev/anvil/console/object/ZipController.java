package dev.anvil.console.object;

import dev.anvil.console.limit.ConsoleMemoryLimits;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.S3ClientFactory;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.PointInTime;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Downloads a selection of objects and folders as a zip file, which is created while it is sent. */
@Controller
final class ZipController {
    /** A zip file ends with the list of its entries, so all keys are kept until then. */
    private static final int MAX_KEYS_BYTES = 6 << 20;

    /** The memory for a key beside its characters, which are kept about four times. */
    private static final int KEY_BYTES = 400;

    private static final int BUFFER_BYTES = 192 << 10;
    private static final int RESERVATION_BYTES = 64 << 10;

    private final S3ClientFactory s3;
    private final ConsoleMemoryLimits memory;

    ZipController(S3ClientFactory s3, ConsoleMemoryLimits memory) {
        this.s3 = s3;
        this.memory = memory;
    }

    /** The parameters {@code key} are keys and prefixes. They are not bound: Spring splits a single one at commas. */
    @PostMapping("/buckets/{bucket}/zip")
    void zip(
            @PathVariable String bucket,
            @RequestParam(defaultValue = "") String prefix,
            @RequestParam(required = false) @Nullable PointInTime at,
            ConsoleSession session,
            HttpServletRequest request,
            HttpServletResponse response)
            throws IOException {
        ScriptFetchGuard.refuseScripts(request);
        memory.transfers().reserve(request, BUFFER_BYTES);
        List<String> selection = List.of(request.getParameterMap().getOrDefault("key", new String[0]));
        S3Client client = s3.at(session, at);
        Folder folder = new Folder(bucket, prefix);
        List<String> keys = keys(client, bucket, selection, request);
        response.setContentType("application/zip");
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(folder.crumbs().getLast().name() + ".zip", StandardCharsets.UTF_8)
                        .build()
                        .toString());
        write(client, bucket, keys, folder.prefix(), response.getOutputStream());
    }

    /**
     * Closes the zip file only after the last object. After a failure it stays incomplete, and the exception makes
     * Tomcat close the connection, which the browser reports as a failed download.
     */
    static void write(S3Client client, String bucket, List<String> keys, String prefix, OutputStream out)
            throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
        zip.setLevel(Deflater.NO_COMPRESSION);
        EntryNames names = new EntryNames();
        for (String key : keys) {
            ZipEntry entry = new ZipEntry(names.unique(entryName(key, prefix)));
            copy(client.getObject(request -> request.bucket(bucket).key(key)), entry, zip);
            zip.closeEntry();
        }
        zip.close();
    }

    private static void copy(ResponseInputStream<GetObjectResponse> content, ZipEntry entry, ZipOutputStream zip)
            throws IOException {
        try {
            zip.putNextEntry(
                    entry.setLastModifiedTime(FileTime.from(content.response().lastModified())));
            content.transferTo(zip);
        } catch (IOException | RuntimeException e) {
            // Closing the stream would read the rest of the object.
            content.abort();
            throw e;
        }
        content.close();
    }

    private List<String> keys(S3Client client, String bucket, List<String> selection, HttpServletRequest request) {
        List<String> keys = new ArrayList<>();
        int total = 0;
        int reserved = 0;
        for (String selected : selection) {
            Iterable<String> found = Folder.isPrefix(selected) ? inFolder(client, bucket, selected) : List.of(selected);
            for (String key : found) {
                keys.add(key);
                total += KEY_BYTES + 4 * key.length();
                if (total > MAX_KEYS_BYTES) {
                    throw new ProblemException(
                            HttpStatus.BAD_REQUEST,
                            "Too many files",
                            "A zip file can have about 10,000 files. Use the AWS CLI: aws s3 sync.");
                }
                if (total > reserved) {
                    memory.transfers().reserve(request, RESERVATION_BYTES);
                    reserved += RESERVATION_BYTES;
                }
            }
        }
        return keys;
    }

    private static Iterable<String> inFolder(S3Client client, String bucket, String prefix) {
        return () -> client
                .listObjectsV2Paginator(request -> request.bucket(bucket).prefix(prefix))
                .contents()
                .stream()
                .map(S3Object::key)
                .filter(key -> !key.endsWith("/"))
                .iterator();
    }

    /** Returns a relative path without {@code ..}, which some programs would follow when they extract the file. */
    static String entryName(String key, String prefix) {
        String relative = key.startsWith(prefix) ? key.substring(prefix.length()) : key;
        return Arrays.stream(relative.replace('\\', '/').split("/", -1))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .map(part -> part.equals("..") ? "__" : part)
                .collect(Collectors.joining("/"));
    }

    /** Different keys can result in the same name, such as {@code a} and {@code ./a}. */
    private static final class EntryNames {
        private final Set<String> used = new HashSet<>();
        /** The last number that was appended to a name. Without it, many equal names would take quadratic time. */
        private final Map<String, Integer> lastNumbers = new HashMap<>();

        String unique(String name) {
            String base = name.isEmpty() ? "_" : name;
            String result = base;
            while (!used.add(result)) {
                result = base + "_" + lastNumbers.merge(base, 1, Integer::sum);
            }
            return result;
        }
    }
}
