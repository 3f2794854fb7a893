package dev.anvil.cli.object;

import dev.anvil.client.MessageTimes;
import dev.anvil.model.crypto.Hashes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/**
 * Decides whether {@code sync} can skip a file or an object.
 *
 * @param trustDownloads whether a file that has the size and the exact time of its object is skipped without reading it
 * @param trustOlderFiles whether a file to upload is skipped without reading it if its object is newer
 * @param partBytes the size of the parts with which files are uploaded
 */
record SyncSkipCheck(boolean trustDownloads, boolean trustOlderFiles, long partBytes) {
    /** The clocks of this machine and of the server may differ. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(15);

    private static final int BUFFER_BYTES = 64 << 10;

    boolean isSame(TransferItem source, TransferItem target) throws IOException {
        if (source.size() != target.size()) {
            return false;
        }
        if (source instanceof TransferItem.StoredObject object) {
            return switch (target) {
                case TransferItem.StoredObject copy ->
                    object.entry().getEtag().equals(copy.entry().getEtag());
                case TransferItem.LocalFile file ->
                    (trustDownloads && wasDownloaded(file, object))
                            || hasEtag(file, object.entry().getEtag());
                default -> false;
            };
        }
        return source instanceof TransferItem.LocalFile file
                && target instanceof TransferItem.StoredObject object
                && ((trustOlderFiles && isOlder(file, object))
                        || hasEtag(file, object.entry().getEtag()));
    }

    /** A download gives the file the time of the object. */
    private static boolean wasDownloaded(TransferItem.LocalFile file, TransferItem.StoredObject object) {
        return file.modified()
                .toInstant()
                .equals(MessageTimes.instant(object.entry().getLastModified()));
    }

    /** The time of the last status change also reveals a file that was replaced by an older one. */
    private static boolean isOlder(TransferItem.LocalFile file, TransferItem.StoredObject object) {
        return file.changed()
                .toInstant()
                .plus(CLOCK_TOLERANCE)
                .isBefore(MessageTimes.instant(object.entry().getLastModified()));
    }

    /** The ETag of a multipart object depends on the size of its parts: ours, or that of the AWS CLI or rclone. */
    private boolean hasEtag(TransferItem.LocalFile file, String etag) throws IOException {
        if (!etag.contains("-")) {
            try (InputStream in = Files.newInputStream(file.path())) {
                return HexFormat.of().formatHex(md5(in, file.size())).equals(etag);
            }
        }
        for (long bytes : List.of(partBytes, 8L << 20, UploadPartSizes.MIN_PART_BYTES)) {
            UploadPartSizes sizes = new UploadPartSizes(Math.max(1, file.size()), bytes);
            if (etag.endsWith("-" + sizes.parts()) && etag.startsWith(md5OfParts(file, sizes))) {
                return true;
            }
        }
        return false;
    }

    private static String md5OfParts(TransferItem.LocalFile file, UploadPartSizes sizes) throws IOException {
        MessageDigest ofParts = Hashes.digest("MD5");
        try (InputStream in = Files.newInputStream(file.path())) {
            for (int part = 1; part <= sizes.parts(); part++) {
                ofParts.update(md5(in, sizes.length(part)));
            }
        }
        return HexFormat.of().formatHex(ofParts.digest());
    }

    private static byte[] md5(InputStream in, long length) throws IOException {
        MessageDigest digest = Hashes.digest("MD5");
        byte[] buffer = new byte[BUFFER_BYTES];
        for (long left = length; left > 0; left -= buffer.length) {
            digest.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
        }
        return digest.digest();
    }
}
