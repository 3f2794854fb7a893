package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.backup.PieceInputStream;
import dev.anvil.backup.PieceOutputStream;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DataFormat;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Encrypts a stream in pieces with AES-GCM, like <a href="https://eprint.iacr.org/2015/189">STREAM</a>.
 * Each file has a key of its own, derived from the encryption key and a salt. A piece is bound to the name of the
 * backup or index and to its position, and an empty one marks the end. So no byte is returned that was changed or
 * moved, and a file cannot be cut off, or pass for another backup.
 *
 * <pre>
 *   "anvil-backup-", {@link DataFormat}, "\n", id of the key, salt, (length, encrypted piece)…
 * </pre>
 */
final class BackupEncryption {
    static final String KEY = InstanceVariables.SECRET_ENCRYPTION_KEY;
    static final String FORMER_KEYS = InstanceVariables.SECRET_DECRYPTION_KEYS;
    static final int PIECE_BYTES = 1 << 16;

    private static final String MAGIC = "anvil-backup-";
    private static final int MAX_FIRST_LINE = MAGIC.length() + 9;
    private static final int SALT_BYTES = 32;

    private final SequencedMap<String, byte[]> keysById = new LinkedHashMap<>();
    private final SecureRandom random = new SecureRandom();

    /** Encrypts with the present key, and decrypts with the former ones too. */
    BackupEncryption(Map<String, String> variables) {
        if (!variables.containsKey(KEY)) {
            throw new InvalidSettingException(KEY, "not set", "set it to the key of the installation");
        }
        for (String text : keysIn(variables)) {
            if (!text.matches("[0-9a-f]{64}")) {
                throw new InvalidSettingException(
                        keysById.isEmpty() ? KEY : FORMER_KEYS,
                        text.length() + " characters long",
                        "give exactly 64 hexadecimal digits for a key");
            }
            byte[] key = HexFormat.of().parseHex(text);
            keysById.put(AesGcm.idOf(key), key);
        }
    }

    /** Returns the present key first. */
    static List<String> keysIn(Map<String, String> variables) {
        return Stream.of(KEY, FORMER_KEYS)
                .flatMap(name -> Arrays.stream(variables.getOrDefault(name, "").split(",", -1)))
                .map(key -> key.strip().toLowerCase(Locale.ROOT))
                .filter(key -> !key.isEmpty())
                .toList();
    }

    boolean hasKey(String id) {
        return keysById.containsKey(id);
    }

    void encrypt(String name, OutputStream file, BackupPlace.Source source)
            throws IOException, SQLException, InterruptedException {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        DataOutputStream out = new DataOutputStream(file);
        out.writeBytes(MAGIC + DataFormat.CURRENT + "\n");
        out.writeLong(HexFormat.fromHexDigitsToLong(keysById.firstEntry().getKey()));
        out.write(salt);
        byte[] key = keyOfFile(keysById.firstEntry().getValue(), salt);
        AtomicLong index = new AtomicLong();
        PieceOutputStream.Receiver encrypting = (bytes, length) -> {
            byte[] piece =
                    AesGcm.encrypt(key, context(name, index.getAndIncrement()), Arrays.copyOf(bytes, length), random);
            out.writeInt(piece.length);
            out.write(piece);
        };
        PieceOutputStream plain = new PieceOutputStream(PIECE_BYTES, encrypting);
        source.writeTo(plain);
        plain.finish();
        encrypting.accept(new byte[0], 0);
    }

    InputStream decrypt(String name, InputStream file) throws IOException {
        DataFormat.refusal("the backup " + name, readFormat(name, file)).ifPresent(refusal -> {
            throw new CommandFailure(refusal);
        });
        String keyId = HexFormat.of().formatHex(read(name, file, Long.BYTES));
        byte[] installationKey = keysById.get(keyId);
        if (installationKey == null) {
            throw new CommandFailure("the backup " + name + " is encrypted with another key (" + keyId + "): set " + KEY
                    + " to the key of its installation, and " + FORMER_KEYS + " to the former ones if it was rotated");
        }
        byte[] key = keyOfFile(installationKey, read(name, file, SALT_BYTES));
        return new PieceInputStream(index -> {
            int length = ByteBuffer.wrap(read(name, file, Integer.BYTES)).getInt();
            return AesGcm.decrypt(key, context(name, index), read(name, file, Math.clamp(length, 0, 2 * PIECE_BYTES)))
                    .orElseThrow(() -> damaged(name));
        });
    }

    /** Reads the whole file. A file whose key is unknown is not intact. */
    boolean isIntact(String name, InputStream file) throws IOException {
        try {
            decrypt(name, file).transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (CommandFailure _) {
            return false;
        }
    }

    private static int readFormat(String name, InputStream file) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = file.read(); next != '\n' && next >= 0 && line.length() < MAX_FIRST_LINE; next = file.read()) {
            line.append((char) next);
        }
        if (!line.toString().matches(MAGIC + "[0-9]+")) {
            throw damaged(name);
        }
        return Integer.parseInt(line.substring(MAGIC.length()));
    }

    private static byte[] read(String name, InputStream file, int length) throws IOException {
        byte[] bytes = file.readNBytes(length);
        if (bytes.length < length) {
            throw damaged(name);
        }
        return bytes;
    }

    private static CommandFailure damaged(String name) {
        return new CommandFailure("the backup " + name + " is damaged, or its file was renamed: use another one");
    }

    private static byte[] keyOfFile(byte[] installationKey, byte[] salt) {
        return Hashes.hmacSha256(installationKey, "anvil-backup", salt);
    }

    private static byte[] context(String name, long index) {
        return (name + "/" + index).getBytes(StandardCharsets.US_ASCII);
    }
}
