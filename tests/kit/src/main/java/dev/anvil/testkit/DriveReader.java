package dev.anvil.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Reads drives as docs/reference/drive-format.md describes them, with the numbers from its tables. It must use no code
 * of the product, so that its tests fail if the product and that page differ.
 */
public final class DriveReader {
    private final UUID drive;
    private final Map<UUID, NavigableMap<Integer, byte[]>> units = new HashMap<>();
    private final Map<UUID, Integer> seals = new HashMap<>();
    private final Set<UUID> neededDeletions = new HashSet<>();
    private final Set<UUID> inFooters = new HashSet<>();

    /** @param files the contents of the files of a drive, by their names */
    public DriveReader(Map<String, byte[]> files) {
        String superblock = numbered(files, "superblock-\\d{8,}").reversed().values().stream()
                .filter(file -> file.length > 16
                        && text(file, file.length - 16, 16)
                                .equals("crc32c=%08x\n".formatted(crc(file, 0, file.length - 16))))
                .map(file -> text(file, 0, file.length))
                .findFirst()
                .orElseThrow();
        require(superblock.lines().anyMatch("format=7"::equals), "format");
        drive = UUID.fromString(superblock.replaceAll("(?ms).*^drive=(\\S+).*", "$1"));
        numbered(files, "segment-\\d{8,}\\.log").forEach(this::readSegment);
    }

    public static DriveReader of(Path folder) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "{superblock,segment}-*")) {
            for (Path file : found) {
                files.put(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return new DriveReader(files);
    }

    /** Counts the deletion records whose shards an earlier segment still lists. */
    public long neededDeletionRecords() {
        return neededDeletions.size();
    }

    public UUID drive() {
        return drive;
    }

    /** Returns the units of each shard that exists. */
    public Map<UUID, List<byte[]>> shards() {
        Map<UUID, List<byte[]>> shards = new HashMap<>();
        seals.forEach((id, count) -> {
            if (unitsOf(id).size() == count) {
                shards.put(id, List.copyOf(unitsOf(id).values()));
            }
        });
        return shards;
    }

    private static NavigableMap<Long, byte[]> numbered(Map<String, byte[]> files, String pattern) {
        NavigableMap<Long, byte[]> matching = new TreeMap<>();
        files.forEach((name, content) -> {
            if (name.matches(pattern)) {
                matching.put(Long.parseLong(name.replaceAll("\\D", "")), content);
            }
        });
        return matching;
    }

    private void readSegment(long segment, byte[] file) {
        ByteBuffer numbers = ByteBuffer.wrap(file);
        for (int at = 0, first = -1; at + 64 <= file.length; at += 64) {
            first = first < 0 && isHeader(file, at) ? at : first;
            if (!isRecord(file, at, first)) {
                continue;
            }
            UUID id = new UUID(numbers.getLong(at + 8), numbers.getLong(at + 16));
            int number = numbers.getInt(at + 24);
            byte[] payload = Arrays.copyOfRange(file, at + 64, at + 64 + numbers.getInt(at + 28));
            switch (file[at + 4]) {
                case 1 -> require(id.equals(drive) && number == segment, "first record");
                case 2 -> addUnit(id, number, payload);
                case 3 -> {
                    addUnit(id, number, payload);
                    seal(id, number + 1);
                }
                case 4 -> seal(id, number);
                case 5 -> {
                    if (inFooters.contains(id)) {
                        neededDeletions.add(id);
                    }
                    units.remove(id);
                    seals.remove(id);
                }
                case 6 -> readFooter(file, first, at, number, payload);
                default -> require(false, "type " + file[at + 4]);
            }
            at += Math.ceilDiv(payload.length, 64) * 64;
        }
    }

    private static boolean isHeader(byte[] file, int at) {
        ByteBuffer numbers = ByteBuffer.wrap(file);
        return text(file, at, 4).equals("ANVR")
                && numbers.getInt(at + 60) == crc(file, at, 60)
                && numbers.getLong(at + 40) == at;
    }

    /** @param first the offset of the first intact header, which has the salt */
    private static boolean isRecord(byte[] file, int at, int first) {
        ByteBuffer numbers = ByteBuffer.wrap(file);
        int length = numbers.getInt(at + 28);
        return isHeader(file, at)
                && numbers.getLong(at + 32) == numbers.getLong(first + 32)
                && length <= file.length - at - 64
                && numbers.getInt(at + 56) == crc(file, at + 64, length);
    }

    private void addUnit(UUID id, int number, byte[] payload) {
        unitsOf(id).put(number, payload);
        if (number >= seals.getOrDefault(id, 0)) {
            seals.remove(id);
        }
    }

    private void seal(UUID id, int count) {
        unitsOf(id).tailMap(count).clear();
        seals.put(id, count);
    }

    private NavigableMap<Integer, byte[]> unitsOf(UUID id) {
        return units.computeIfAbsent(id, _ -> new TreeMap<>());
    }

    private void readFooter(byte[] file, int first, int offset, int entries, byte[] footer) {
        ByteBuffer numbers = ByteBuffer.wrap(footer);
        require(
                numbers.getLong(footer.length - 16) == offset
                        && text(footer, footer.length - 8, 8).equals("ANVFOOTR"),
                "end of a footer");
        for (int entry = 0; entry < 40 * entries; entry += 40) {
            int at = numbers.getInt(entry + 20);
            String header = text(file, at + 8, 16)
                    + text(file, at + 4, 1)
                    + text(file, at + 41, 7)
                    + text(file, at + 24, 8)
                    + text(file, at + 48, 8);
            require(!isRecord(file, at, first) || header.equals(text(footer, entry, 40)), "entry of a footer");
            if (footer[entry + 16] != 5) {
                inFooters.add(new UUID(numbers.getLong(entry), numbers.getLong(entry + 8)));
            }
        }
    }

    /** Joins the data units of a blob, and checks its parity. The shards are in the order of their slots. */
    public static byte[] blob(List<List<byte[]>> shards, int data, int length) {
        ByteArrayOutputStream blob = new ByteArrayOutputStream();
        for (int stripe = 0; stripe < shards.getFirst().size(); stripe++) {
            for (int slot = 0; slot < shards.size(); slot++) {
                byte[] unit = shards.get(slot).get(stripe);
                if (slot < data) {
                    blob.writeBytes(unit);
                    continue;
                }
                byte[] sum = new byte[unit.length];
                for (int source = 0; source < data; source++) {
                    addQuotients(sum, shards.get(source).get(stripe), data == 1 ? 1 : slot ^ source);
                }
                require(Arrays.equals(sum, unit), "parity");
            }
        }
        return Arrays.copyOf(blob.toByteArray(), length);
    }

    private static void addQuotients(byte[] sum, byte[] unit, int divisor) {
        byte[] quotients = new byte[256];
        for (int quotient = 0; quotient < 256; quotient++) {
            int product = 0;
            for (int bit = 7; bit >= 0; bit--) {
                product = (product << 1) ^ ((product >> 7) * 0x11d) ^ (((divisor >> bit) & 1) * quotient);
            }
            quotients[product] = (byte) quotient;
        }
        for (int i = 0; i < sum.length; i++) {
            sum[i] ^= quotients[unit[i] & 0xff];
        }
    }

    /** Decrypts a blob of an object with SSE-S3. */
    public static byte[] decrypt(byte[] blob, String id, String wrappedKey, String encryptionKey)
            throws GeneralSecurityException {
        byte[] wrapped = Base64.getDecoder().decode(wrappedKey);
        byte[] wrappingKey = derive(HexFormat.of().parseHex(encryptionKey), "anvil object keys", new byte[0]);
        byte[] dataKey = cipher(derive(wrappingKey, "anvil value", Arrays.copyOf(wrapped, 16)), wrapped)
                .doFinal(wrapped, 16, wrapped.length - 16);
        byte[] key = derive(dataKey, "anvil blob", HexFormat.of().parseHex(id.replace("-", "")));
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        int chunk = 65_536 + 16;
        for (int at = 0; at < blob.length; at += chunk) {
            byte[] nonce = ByteBuffer.allocate(12)
                    .putLong(at / chunk)
                    .putInt(at + chunk >= blob.length ? 1 : 0)
                    .array();
            plain.writeBytes(cipher(key, nonce).doFinal(blob, at, Math.min(chunk, blob.length - at)));
        }
        return plain.toByteArray();
    }

    private static Cipher cipher(byte[] key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, nonce, 0, 12));
        return cipher;
    }

    private static byte[] derive(byte[] key, String text, byte[] bytes) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        mac.update((text + "\0").getBytes(ISO_8859_1));
        return mac.doFinal(bytes);
    }

    private static int crc(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    private static String text(byte[] bytes, int from, int length) {
        return new String(bytes, from, length, ISO_8859_1);
    }

    private static void require(boolean condition, String part) {
        if (!condition) {
            throw new IllegalStateException("the drive differs from its description: " + part);
        }
    }
}
