package dev.anvil.gateway.protocol.s3.archive;

import dev.anvil.model.io.BulkInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of an untrusted tar archive, which may be compressed with gzip, S2 or Snappy. An invalid archive
 * results in an S3 error, and only a failure of the request's body in an IOException.
 */
final class ArchiveReader implements AutoCloseable {
    static final int MAX_ENTRIES = 20_000;

    private static final long MAX_BYTES = 5L << 30;
    private static final int MAX_RATIO = 200;
    /** Small archives consist mostly of padding, so the ratio applies only beyond this size. */
    private static final long BYTES_WITH_ANY_RATIO = 16 << 20;
    /** For the headers of one entry, which the library keeps in memory: a long name, and metadata. */
    private static final int MAX_HEADER_BYTES = 32 << 10;

    private static final int BUFFER_BYTES = 16 << 10;

    /**
     * A regular file.
     *
     * @param records the extended header
     * @param content must be read to its end before the next file
     */
    record File(String name, long size, Map<String, String> records, InputStream content) {}

    private final CountingStream received;
    private final CountingStream expanded;
    private final Tar tar;
    private long headersEnd = Long.MAX_VALUE;
    private int entries;

    ArchiveReader(InputStream body) throws IOException {
        received = new CountingStream(body, () -> {});
        expanded = new CountingStream(
                checked(() -> decompress(new BufferedInputStream(received, BUFFER_BYTES))), this::requireLimits);
        tar = new Tar(expanded);
    }

    private static InputStream decompress(BufferedInputStream in) throws IOException {
        in.mark(2);
        int first = in.read();
        int second = in.read();
        in.reset();
        if ((first | (second << 8)) == GZIPInputStream.GZIP_MAGIC) {
            return new Gzip(in);
        }
        return first == S2InputStream.IDENTIFIER ? new S2InputStream(in) : in;
    }

    /** Skips directories. Returns empty after the last file, when the checksum of the compression is verified. */
    Optional<File> next() throws IOException {
        while (true) {
            headersEnd = expanded.count + MAX_HEADER_BYTES;
            TarArchiveEntry entry =
                    checked(() -> Optional.ofNullable(tar.getNextEntry())).orElse(null);
            headersEnd = Long.MAX_VALUE;
            if (entry == null) {
                checked(() -> expanded.transferTo(OutputStream.nullOutputStream()));
                // minio-go omits the marker for the end of an archive.
                if (expanded.count == 0 || expanded.count % TarConstants.DEFAULT_RCDSIZE != 0) {
                    throw invalid("it is incomplete");
                }
                return Optional.empty();
            }
            if (++entries > MAX_ENTRIES) {
                throw tooLarge("more than " + MAX_ENTRIES + " entries");
            }
            if (!entry.isCheckSumOK()) {
                throw invalid("a header has a wrong checksum");
            }
            if (!entry.isDirectory()) {
                return Optional.of(file(entry));
            }
        }
    }

    private File file(TarArchiveEntry entry) {
        byte type = entry.getLinkFlag();
        if ((type != TarConstants.LF_NORMAL && type != TarConstants.LF_OLDNORM) || entry.isSparse()) {
            throw invalid("'" + entry.getName() + "' is a link, a device or a sparse file");
        }
        String name = entry.getName().startsWith("./") ? entry.getName().substring(2) : entry.getName();
        if (name.isEmpty() || Arrays.asList(name.split("/", -1)).contains("..")) {
            throw invalid("'" + entry.getName() + "' is not a name within the archive");
        }
        return new File(name, entry.getSize(), entry.getExtraPaxHeaders(), new BulkInputStream() {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return checked(() -> tar.read(bytes, offset, length));
            }
        });
    }

    private void requireLimits() {
        if (expanded.count > headersEnd) {
            throw invalid("the headers of an entry are longer than " + MAX_HEADER_BYTES + " bytes");
        }
        if (expanded.count > MAX_BYTES) {
            throw tooLarge("more than " + MAX_BYTES + " bytes");
        }
        if (expanded.count > BYTES_WITH_ANY_RATIO + MAX_RATIO * received.count) {
            throw tooLarge("more than " + MAX_RATIO + " times its compressed size");
        }
    }

    @FunctionalInterface
    private interface Read<T> {
        T run() throws IOException;
    }

    private <T> T checked(Read<T> read) throws IOException {
        try {
            return read.run();
        } catch (IOException | UncheckedIOException | IllegalArgumentException | ArithmeticException e) {
            if (received.failure != null) {
                throw received.failure;
            }
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static S3ErrorException invalid(String reason) {
        return new S3ErrorException(
                S3ErrorCode.INVALID_REQUEST,
                "The archive cannot be extracted: " + reason
                        + ". Send regular files as tar, uncompressed or with gzip, S2 or Snappy.");
    }

    private static S3ErrorException tooLarge(String content) {
        return new S3ErrorException(S3ErrorCode.ENTITY_TOO_LARGE, "The archive contains " + content + ".");
    }

    /** Releases the native memory of gzip. The body remains open. */
    @Override
    public void close() throws IOException {
        expanded.in.close();
    }

    /** The JDK calls {@code read} recursively for each member that has no content, until the stack overflows. */
    private static final class Gzip extends GZIPInputStream {
        private static final int MAX_DEPTH = 16;

        private int depth;

        Gzip(InputStream in) throws IOException {
            super(in, BUFFER_BYTES);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (depth == MAX_DEPTH) {
                throw new IOException("it has many empty members of gzip in a row");
            }
            depth++;
            try {
                return super.read(bytes, offset, length);
            } finally {
                depth--;
            }
        }
    }

    /** The library keeps the records of all global headers, and applies them to each entry. Git writes one. */
    private static final class Tar extends TarArchiveInputStream {
        private int globalHeaders;

        Tar(InputStream in) {
            super(in, "UTF-8");
        }

        @Override
        public @Nullable TarArchiveEntry getNextEntry() throws IOException {
            TarArchiveEntry previous = getCurrentEntry();
            if (previous != null && previous.isGlobalPaxHeader() && ++globalHeaders > 1) {
                throw new IOException("it has more than one global header");
            }
            return super.getNextEntry();
        }
    }

    /** Counts all bytes, also skipped ones, and does not close its source. */
    private static final class CountingStream extends BulkInputStream {
        private final InputStream in;
        private final Runnable afterRead;
        private long count;
        private @Nullable IOException failure;

        CountingStream(InputStream in, Runnable afterRead) {
            this.in = in;
            this.afterRead = afterRead;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                int read = in.read(bytes, offset, length);
                count += Math.max(0, read);
                afterRead.run();
                return read;
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }
}
