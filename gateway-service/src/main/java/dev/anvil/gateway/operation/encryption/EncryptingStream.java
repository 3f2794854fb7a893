package dev.anvil.gateway.operation.encryption;

import dev.anvil.model.io.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** Encrypts the data of another stream. Reads one chunk ahead, because the last chunk is marked. */
final class EncryptingStream extends BulkInputStream {
    private final ChunkCipher cipher;
    private final InputStream plain;
    private final byte[] encrypted = new byte[EncryptedRanges.ENCRYPTED_BYTES];

    private byte[] current = new byte[EncryptedRanges.PLAIN_BYTES];
    private byte[] ahead = new byte[EncryptedRanges.PLAIN_BYTES];
    private int currentLength = -1;
    private int from;
    private int to;
    private long number;
    private boolean ended;

    EncryptingStream(ChunkCipher cipher, InputStream plain) {
        this.cipher = cipher;
        this.plain = plain;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (length == 0) {
            return 0;
        }
        if (from == to) {
            if (ended) {
                return -1;
            }
            encryptNext();
        }
        int count = Math.min(length, to - from);
        if (count == 0) {
            return -1;
        }
        System.arraycopy(encrypted, from, bytes, offset, count);
        from += count;
        return count;
    }

    private void encryptNext() throws IOException {
        if (currentLength < 0) {
            currentLength = plain.readNBytes(current, 0, current.length);
        }
        from = 0;
        to = 0;
        if (currentLength == 0) {
            ended = true;
            return;
        }
        int aheadLength = currentLength < current.length ? 0 : plain.readNBytes(ahead, 0, ahead.length);
        ended = aheadLength == 0;
        to = cipher.encrypt(number++, ended, current, currentLength, encrypted);
        byte[] previous = current;
        current = ahead;
        ahead = previous;
        currentLength = aheadLength;
    }
}
