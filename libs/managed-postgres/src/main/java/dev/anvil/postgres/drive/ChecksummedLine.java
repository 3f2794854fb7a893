package dev.anvil.postgres.drive;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The format of a file that has one line of text, and its checksum in a second line. */
public final class ChecksummedLine {
    private ChecksummedLine() {}

    public static String encode(String line) {
        return line + "\n" + checksum(line) + "\n";
    }

    /** Returns empty if the content is damaged. */
    public static Optional<String> decode(byte[] content) {
        List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
        return lines.size() == 2 && lines.getLast().equals(checksum(lines.getFirst()))
                ? Optional.of(lines.getFirst())
                : Optional.empty();
    }

    private static String checksum(String line) {
        CRC32C crc = new CRC32C();
        crc.update(line.getBytes(StandardCharsets.UTF_8));
        return "crc32c=" + HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
