package dev.anvil.cli.object;

import dev.anvil.api.v1.UploadedPart;
import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ObjectServiceClient;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Copies, moves and deletes single files and objects, for all commands. Thread-safe. */
final class ObjectTransfer {
    private static final String DEFAULT_CONTENT_TYPE = "application/octet-stream";
    private static final int BUFFER_BYTES = 1 << 20;

    private final ObjectServiceClient objects;
    private final String server;
    private final Settings settings;
    private final ProgressBar progress;

    /** Limits the parts in transit of all files together, so that the number of streams does not multiply. */
    private final Semaphore partStreams;

    /** @param contentType null to derive it from the name */
    record Settings(@Nullable String contentType, long partBytes, int parallel) {}

    ObjectTransfer(GatewayConnection connection, Settings settings, ProgressBar progress) {
        this.objects = connection.objects();
        this.server = connection.address();
        this.settings = settings;
        this.progress = progress;
        this.partStreams = new Semaphore(settings.parallel(), true);
    }

    /** Returns the entity tag of the object. */
    String copy(TransferItem source, TransferLocation target) throws IOException, InterruptedException {
        return copy(source, target, false);
    }

    /** Deletes the source after the copy is durable, unless the source has changed in the meantime. */
    String move(TransferItem source, TransferLocation target) throws IOException, InterruptedException {
        String etag = copy(source, target, true);
        if (!delete(source)) {
            throw new IOException("it was copied, but not deleted, because it has changed in the meantime");
        }
        return etag;
    }

    /** Deletes a file or an object if it is unchanged, and returns whether it was. */
    boolean delete(TransferItem item) throws IOException, InterruptedException {
        return switch (item) {
            case TransferItem.StoredObject object ->
                SlowDownRetry.call(() -> objects.deleteIfMatch(
                        object.bucket(), object.entry().getKey(), object.entry().getEtag()));
            case TransferItem.LocalFile file -> file.isUnchanged() && Files.deleteIfExists(file.path());
            case TransferItem.StandardInput _, TransferItem.Unusable _ ->
                throw new IllegalArgumentException(item + " cannot be deleted");
        };
    }

    private String copy(TransferItem source, TransferLocation target, boolean deletesSource)
            throws IOException, InterruptedException {
        return switch (source) {
            case TransferItem.Unusable unusable -> throw new IOException(unusable.reason());
            case TransferItem.StoredObject object -> copyObject(object, target, deletesSource);
            case TransferItem.LocalFile file
            when target instanceof TransferLocation.Remote remote -> upload(file, remote);
            case TransferItem.StandardInput _
            when target instanceof TransferLocation.Remote remote ->
                objects.put(
                        remote.bucket(),
                        remote.key(),
                        System.in,
                        OptionalLong.empty(),
                        contentType(remote.key()),
                        progress);
            default -> throw new IllegalArgumentException("neither " + source + " nor " + target + " is an object");
        };
    }

    private String copyObject(TransferItem.StoredObject source, TransferLocation target, boolean deletesSource)
            throws IOException, InterruptedException {
        String key = source.entry().getKey();
        switch (target) {
            case TransferLocation.Remote remote -> {
                // The marker of a folder has no counterpart if the target is a whole bucket.
                if (!(remote.key().isEmpty() && source.isFolderMarker())) {
                    return new ServerSideCopy(objects, source, remote, settings.partBytes()).run(progress);
                }
            }
            case TransferLocation.Local local
            when local.folder() -> {
                if (!source.isFolderMarker()) {
                    throw new IOException("its key ends with a slash, so it cannot be a file");
                }
                LocalFolder.create(local.path());
            }
            case TransferLocation.Local local ->
                new FileDownload(objects, source, local.path()).run(progress, deletesSource);
            case TransferLocation.Pipe _ -> {
                OutputStream out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_BYTES);
                objects.get(source.bucket(), key, source.versionId(), 0, out, progress);
                out.flush();
            }
        }
        return source.entry().getEtag();
    }

    /** A file that changes while it is read is not stored, because the object could be a mixture of its states. */
    private String upload(TransferItem.LocalFile file, TransferLocation.Remote target)
            throws IOException, InterruptedException {
        String type = contentType(file.path().toString());
        if (file.size() / 2 >= settings.partBytes()) {
            return uploadInParts(file, target, type);
        }
        file.requireUnchanged();
        try (InputStream body = new FilterInputStream(Files.newInputStream(file.path())) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                if (count < 0) {
                    file.requireUnchanged();
                }
                return count;
            }
        }) {
            return objects.put(target.bucket(), target.key(), body, OptionalLong.of(file.size()), type, progress);
        }
    }

    private String uploadInParts(TransferItem.LocalFile file, TransferLocation.Remote target, String type)
            throws IOException, InterruptedException {
        file.requireUnchanged();
        UploadPartSizes sizes = new UploadPartSizes(file.size(), settings.partBytes());
        ResumableUploads resumableUploads = new ResumableUploads(System.getenv());
        Path entry = resumableUploads.entry(server, target, file.path(), sizes);
        ParallelUpload upload =
                new ParallelUpload(objects, target, file, sizes, settings.parallel(), partStreams, progress);
        Optional<String> savedId = resumableUploads.find(entry);
        Optional<Map<Integer, UploadedPart>> uploadedParts = savedId.flatMap(upload::uploadedParts);
        String uploadId = uploadedParts.isPresent()
                ? savedId.orElseThrow()
                : objects.beginUpload(target.bucket(), target.key(), type);
        resumableUploads.save(entry, uploadId);
        String etag = upload.run(uploadId, uploadedParts.orElse(Map.of()));
        resumableUploads.delete(entry);
        return etag;
    }

    private String contentType(String name) {
        return Optional.ofNullable(settings.contentType())
                .or(() -> Optional.ofNullable(URLConnection.guessContentTypeFromName(name)))
                .orElse(DEFAULT_CONTENT_TYPE);
    }
}
