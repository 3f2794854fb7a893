package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;

/** The page of parts that a request specifies. */
record ObjectPartsPageRequest(int marker, int limit) {
    private static final int MAX_PAGE = 1000;

    static ObjectPartsPageRequest of(S3RequestContext context) {
        return new ObjectPartsPageRequest(
                number(context, "x-amz-part-number-marker", 0, UploadCatalogue.MAX_PARTS),
                Math.min(number(context, "x-amz-max-parts", MAX_PAGE, Integer.MAX_VALUE), MAX_PAGE));
    }

    private static int number(S3RequestContext context, String header, int fallback, int max) {
        String text = context.headers().get(header);
        if (text == null) {
            return fallback;
        }
        try {
            int number = Integer.parseInt(text);
            if (number >= 0 && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            // Refused like a number that is out of range.
        }
        throw new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT)
                .with("ArgumentName", header)
                .with("ArgumentValue", text);
    }

    void write(XmlWriter xml, ObjectVersion version, ObjectPartPage page) {
        List<ObjectPart> parts = page.parts();
        xml.open("ObjectParts")
                .element("IsTruncated", page.more())
                .element("MaxParts", limit)
                .element(
                        "NextPartNumberMarker",
                        parts.isEmpty() ? 0 : parts.getLast().number())
                .element("PartNumberMarker", marker)
                .element("PartsCount", version.partCount());
        for (ObjectPart part : parts) {
            xml.open("Part").element("PartNumber", part.number()).element("Size", part.size());
            ChecksumCodec.write(
                    xml,
                    part.checksums().stream()
                            .filter(stored -> hasSameAlgorithm(version, stored))
                            .toList());
            xml.close();
        }
        xml.close();
    }

    /** Parts may have checksums that the object does not have. */
    static boolean hasSameAlgorithm(ObjectVersion version, StoredChecksum stored) {
        return version.checksums().stream()
                .anyMatch(ofObject ->
                        ofObject.checksum().algorithm() == stored.checksum().algorithm());
    }
}
