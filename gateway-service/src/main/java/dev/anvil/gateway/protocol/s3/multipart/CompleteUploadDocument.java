package dev.anvil.gateway.protocol.s3.multipart;

import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.EntityTagParser;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts in a completion request, in ascending order. If a part is listed twice, the last entry counts.
 *
 * @param parts null if one of them has an entity tag that no part can have
 */
record CompleteUploadDocument(@Nullable List<CompletedPart> parts) {
    /** Sufficient for ten thousand parts with an entity tag, the longest checksum and white space. */
    static final int MAX_BYTES = 3 << 20;

    static CompleteUploadDocument parse(InputStream document) {
        PartCollector collector = new PartCollector();
        // Clients differ in the name of the root.
        XmlReader.parseList(document, null, "Part", UploadCatalogue.MAX_PARTS, collector::add);
        return new CompleteUploadDocument(collector.invalidTag ? null : collector.parts);
    }

    /** The parts that were read so far. */
    private static final class PartCollector {
        private final List<CompletedPart> parts = new ArrayList<>();
        private int lastNumber;
        private boolean invalidTag;

        void add(XmlElement element) {
            String tag = EntityTagParser.unquote(element.text("ETag").orElseThrow(XmlReader::malformed));
            // Some clients repeat the entries of ListParts.
            element.ignore("Size");
            element.ignore("LastModified");
            List<Checksum> checksums = checksums(element);
            int number = number(element);
            if (number < lastNumber) {
                throw new S3ErrorException(S3ErrorCode.INVALID_PART_ORDER);
            }
            invalidTag |= !ETag.isValid(tag);
            if (invalidTag) {
                parts.clear();
            } else {
                if (number == lastNumber) {
                    parts.removeLast();
                }
                parts.add(new CompletedPart(number, new ETag(tag), checksums));
            }
            lastNumber = number;
        }
    }

    private static List<Checksum> checksums(XmlElement element) {
        List<Checksum> checksums = new ArrayList<>(1);
        for (Checksum.Algorithm algorithm : Checksum.Algorithm.values()) {
            element.text(ChecksumCodec.elementName(algorithm))
                    .map(text -> ChecksumCodec.parse(algorithm, text).checksum())
                    .ifPresent(checksums::add);
        }
        if (checksums.size() > 1) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "A part can have only one checksum, with the algorithm of the upload.");
        }
        return checksums;
    }

    private static int number(XmlElement element) {
        String text = element.requiredText("PartNumber");
        try {
            int number = Integer.parseInt(text);
            if (number < 1) {
                throw S3ErrorException.invalidArgument("PartNumber must be >= 1", "PartNumber", text);
            }
            if (number <= UploadCatalogue.MAX_PARTS) {
                return number;
            }
        } catch (NumberFormatException _) {
            throw XmlReader.malformed();
        }
        throw new S3ErrorException(S3ErrorCode.INVALID_PART).with("PartNumber", text);
    }
}
