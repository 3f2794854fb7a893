package dev.anvil.hostile;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Uploads small archives for extraction in which a file, a name or an extended header expands to 64 MiB. */
final class HostileArchives implements Attack {
    private static final int AT_ONCE = 8;
    private static final int MEBIBYTES = 64;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<Byte> TYPES =
            List.of(TarConstants.LF_NORMAL, TarConstants.LF_GNUTYPE_LONGNAME, TarConstants.LF_PAX_EXTENDED_HEADER_LC);

    private final Target target;
    private final Violations violations;

    HostileArchives(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        byte[] archive = archive(TYPES.get(random.nextInt(TYPES.size())));
        String head = target.credentials()
                .head(
                        "PUT",
                        "/public/bomb.tar.gz",
                        "",
                        Map.of(
                                "content-length",
                                Integer.toString(archive.length),
                                "x-amz-meta-snowball-auto-extract",
                                "true"));
        RequestsAtOnce.send(
                target.s3Ports(),
                List.of(head + new String(archive, StandardCharsets.ISO_8859_1)),
                AT_ONCE,
                TIMEOUT,
                violations);
    }

    private static byte[] archive(byte type) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry("bomb", type);
        entry.setSize((long) MEBIBYTES << 20);
        byte[] header = new byte[TarConstants.DEFAULT_RCDSIZE];
        entry.writeEntryHeader(header);
        byte[] content = "60000000 path=".repeat(80_000).getBytes(StandardCharsets.US_ASCII);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(header);
            for (int i = 0; i < MEBIBYTES; i++) {
                out.write(content, 0, 1 << 20);
            }
        }
        return bytes.toByteArray();
    }
}
