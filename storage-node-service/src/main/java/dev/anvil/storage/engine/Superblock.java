package dev.anvil.storage.engine;

import dev.anvil.model.DataFormat;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.StorageFailure.FormatRefused;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The identity of a drive, stored as text so that operators can read it. The {@link DataFormat} that it names
 * applies to everything on the drive.
 *
 * @param catalogue the regional catalogue that refers to this drive's shards; empty until the first request of one
 * @param epoch the highest epoch of that catalogue that this drive has seen
 */
public record Superblock(DriveId drive, NodeId node, Optional<UUID> catalogue, long epoch) {
    public Superblock {
        if (epoch < 0) {
            throw new IllegalArgumentException("an epoch must not be negative: " + epoch);
        }
    }

    public static Superblock create(NodeId node) {
        return new Superblock(DriveId.create(), node, Optional.empty(), 0);
    }

    /** Returns the superblock after a move of the drive to another node. */
    public Superblock withNode(NodeId other) {
        return new Superblock(drive, other, catalogue, epoch);
    }

    ByteBuffer encode() {
        String text = "format=" + DataFormat.CURRENT + "\ndrive=" + drive + "\nnode=" + node + "\ncatalogue="
                + catalogue.map(UUID::toString).orElse("") + "\nepoch=" + epoch + "\n";
        return StandardCharsets.UTF_8.encode(text + "crc32c=" + crcOf(text) + "\n");
    }

    /** Returns empty if the text is truncated or changed. */
    static Optional<Superblock> decode(ByteBuffer bytes) {
        String text = StandardCharsets.UTF_8.decode(bytes).toString();
        int crcAt = text.indexOf("crc32c=");
        if (crcAt < 0 || !text.substring(crcAt).equals("crc32c=" + crcOf(text.substring(0, crcAt)) + "\n")) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>();
        text.lines().map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[1]));
        int format = Integer.parseInt(value(values, "format"));
        DataFormat.refusal("the drive", format).ifPresent(refusal -> {
            throw new FormatRefused(refusal);
        });
        String catalogue = value(values, "catalogue");
        return Optional.of(new Superblock(
                DriveId.parse(value(values, "drive")),
                NodeId.parse(value(values, "node")),
                catalogue.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(catalogue)),
                Long.parseLong(value(values, "epoch"))));
    }

    private static String value(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null) {
            throw new DriveRefused("missing entry in the superblock of the drive: '" + name + "'");
        }
        return value;
    }

    private static String crcOf(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
