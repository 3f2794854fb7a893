package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.model.Checksum;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.XmlWriter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Checksums in S3's format: Base64, followed by the number of parts for composite checksums. */
public final class ChecksumCodec {

    private ChecksumCodec() {}

    public static S3Response addTo(S3Response response, List<StoredChecksum> checksums) {
        S3Response result = response;
        for (StoredChecksum stored : checksums) {
            result = result.header(stored.checksum().algorithm().headerName(), stored.text());
        }
        return checksums.isEmpty() ? result : result.header("x-amz-checksum-type", type(checksums.getFirst()));
    }

    public static void write(XmlWriter xml, List<StoredChecksum> checksums) {
        checksums.forEach(stored -> xml.element(elementName(stored.checksum().algorithm()), stored.text()));
    }

    public static String type(StoredChecksum stored) {
        return typeName(stored.composite());
    }

    public static String typeName(boolean composite) {
        return composite ? "COMPOSITE" : "FULL_OBJECT";
    }

    /** Returns the name of an element such as {@code <ChecksumSHA256>}. */
    public static String elementName(Algorithm algorithm) {
        return "Checksum" + algorithm.name();
    }

    /** Returns the checksums in the headers. The number of parts of a composite checksum is ignored. */
    public static List<StoredChecksum> of(RequestHeaders headers) {
        List<StoredChecksum> found = new ArrayList<>();
        for (Algorithm algorithm : Algorithm.values()) {
            headers.first(algorithm.headerName()).ifPresent(value -> found.add(parse(algorithm, value)));
        }
        return found;
    }

    public static StoredChecksum parse(Algorithm algorithm, String text) {
        int dash = text.lastIndexOf('-');
        try {
            byte[] bytes = Base64.getDecoder().decode(dash < 0 ? text : text.substring(0, dash));
            int parts = dash < 0 ? 0 : Integer.parseInt(text.substring(dash + 1));
            return new StoredChecksum(new Checksum(algorithm, bytes), dash >= 0, parts);
        } catch (IllegalArgumentException _) {
            throw new S3ErrorException(
                    S3ErrorCode.BAD_DIGEST, "Value for " + algorithm.headerName() + " header is invalid.");
        }
    }

    public static Optional<Algorithm> algorithm(RequestHeaders headers, String name) {
        return headers.first(name).map(ChecksumCodec::algorithm);
    }

    static Algorithm algorithm(String name) {
        for (Algorithm algorithm : Algorithm.values()) {
            if (algorithm.name().equalsIgnoreCase(name)) {
                return algorithm;
            }
        }
        throw new S3ErrorException(
                S3ErrorCode.INVALID_REQUEST,
                "Checksum algorithm provided is unsupported. Please try again with any of the valid types: "
                        + "[CRC32, CRC32C, CRC64NVME, SHA1, SHA256, SHA512, MD5, XXHASH64, XXHASH3, XXHASH128]");
    }

    public static void writeWithType(XmlWriter xml, List<StoredChecksum> checksums) {
        write(xml, checksums);
        xml.optional("ChecksumType", checksums.isEmpty() ? null : type(checksums.getFirst()));
    }
}
