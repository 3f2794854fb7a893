package dev.anvil.metadata.multipart;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.checksum.Crc64Nvme;
import dev.anvil.model.Checksum;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Computes the CRC of an object from the CRCs and lengths of its parts. A CRC is the remainder of a polynomial over
 * GF(2): appending n bytes multiplies the previous remainder by x^(8n), modulo the CRC's polynomial, and adds the
 * remainder of the appended bytes. The initial and final inversions, which all three CRCs have, cancel out.
 */
final class CrcCombiner {
    private CrcCombiner() {}

    /** Returns empty if the algorithm is not a CRC. */
    static Optional<StoredChecksum> of(Checksum.Algorithm algorithm, List<Part> parts) {
        long polynomial = switch (algorithm) {
            case CRC32 -> 0xEDB88320L;
            case CRC32C -> 0x82F63B78L;
            case CRC64NVME -> 0x9A6C9329AC4BC9B5L;
            case SHA1, SHA256, SHA512, MD5, XXHASH64, XXHASH3, XXHASH128 -> 0;
        };
        if (polynomial == 0) {
            return Optional.empty();
        }
        PolynomialRing ring = new PolynomialRing(polynomial, algorithm.length() * Byte.SIZE);
        long crc = 0;
        for (Part part : parts) {
            byte[] bytes = MultipartChecksum.find(algorithm, part.checksums())
                    .orElseThrow()
                    .bytes();
            crc = ring.multiply(ring.power(part.size()), crc) ^ toLong(bytes);
        }
        return Optional.of(StoredChecksum.ofFullObject(new Checksum(algorithm, toBytes(crc, algorithm.length()))));
    }

    /** Computes the CRC of a few bytes, namely of other checksums. */
    static byte[] over(Checksum.Algorithm algorithm, byte[] bytes) {
        java.util.zip.Checksum crc = switch (algorithm) {
            case CRC32 -> new CRC32();
            case CRC32C -> new CRC32C();
            case CRC64NVME -> new Crc64Nvme();
            default -> throw new IllegalArgumentException(algorithm + " is not a CRC");
        };
        crc.update(bytes);
        return toBytes(crc.getValue(), algorithm.length());
    }

    private static long toLong(byte[] bytes) {
        return bytes.length == Long.BYTES
                ? ByteBuffer.wrap(bytes).getLong()
                : Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt());
    }

    private static byte[] toBytes(long crc, int length) {
        return length == Long.BYTES
                ? ByteBuffer.allocate(length).putLong(crc).array()
                : ByteBuffer.allocate(length).putInt((int) crc).array();
    }

    /**
     * Arithmetic of polynomials modulo another polynomial, in reflected bit order: the highest bit is the coefficient
     * of x^0.
     */
    private record PolynomialRing(long polynomial, int width) {
        long one() {
            return 1L << width - 1;
        }

        long multiply(long a, long b) {
            long product = 0;
            long left = a;
            long right = b;
            while (left != 0) {
                if ((left & one()) != 0) {
                    product ^= right;
                }
                left = left << 1 & mask();
                right = (right & 1) == 0 ? right >>> 1 : right >>> 1 ^ polynomial;
            }
            return product;
        }

        /** Returns x to the power of eight times the number of bytes. */
        long power(long bytes) {
            long square = one() >>> Byte.SIZE;
            long result = one();
            for (long remaining = bytes; remaining != 0; remaining >>>= 1) {
                if ((remaining & 1) != 0) {
                    result = multiply(square, result);
                }
                square = multiply(square, square);
            }
            return result;
        }

        private long mask() {
            return width == Long.SIZE ? -1L : (1L << width) - 1;
        }
    }
}
