package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.gateway.protocol.s3.header.VersionParameter;
import dev.anvil.gateway.protocol.s3.header.WritePreconditionsParser;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** The objects in a batch deletion request. */
record DeleteObjectsDocument(boolean quiet, List<DeletionRequest> deletions) {
    /**
     * Sufficient for a thousand keys of 1,024 bytes as character references, which are up to 2.7 times as long, with
     * versions and entity tags.
     */
    static final int MAX_BYTES = 4 << 20;

    static DeleteObjectsDocument parse(InputStream document) {
        List<DeletionRequest> deletions = new ArrayList<>();
        boolean quiet = XmlReader.parseList(
                document,
                "Delete",
                "Object",
                ObjectCatalogue.MAX_PAGE,
                object -> deletions.add(deletion(object)),
                root -> root.text("Quiet")
                        .map(String::strip)
                        .filter("true"::equalsIgnoreCase)
                        .isPresent());
        return new DeleteObjectsDocument(quiet, deletions);
    }

    private static DeletionRequest deletion(XmlElement object) {
        String key = object.text("Key").orElse("");
        if (key.isEmpty() || key.indexOf('\0') >= 0) {
            throw new S3ErrorException(S3ErrorCode.MALFORMED_XML);
        }
        if (!ObjectKey.isWithinLimit(key)) {
            throw new S3ErrorException(S3ErrorCode.KEY_TOO_LONG);
        }
        VersionId version = object.text("VersionId")
                .filter(text -> !text.isEmpty())
                .map(VersionParameter::parse)
                .orElse(null);
        WritePreconditions conditions = WritePreconditionsParser.ofDeletion(
                object.text("ETag").orElse(null),
                object.text("LastModifiedTime").orElse(null),
                object.text("Size").orElse(null));
        return new DeletionRequest(new ObjectKey(key), version, conditions);
    }
}
