package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.model.VersionId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;

/** The response to a batch deletion. In quiet mode it contains only the failures. */
record DeleteObjectsResult(boolean quiet, List<Outcome> outcomes) {
    record Outcome(DeletionRequest deletion, DeletionResult result) {}

    void writeTo(XmlWriter xml) {
        xml.openRoot("DeleteResult");
        for (Outcome outcome : outcomes) {
            switch (outcome.result()) {
                case DeletionSucceeded deleted -> {
                    if (!quiet) {
                        write(xml, outcome.deletion(), deleted);
                    }
                }
                case DeletionRefused refused -> write(xml, outcome.deletion(), refused);
            }
        }
        xml.close();
    }

    private static void write(XmlWriter xml, DeletionRequest deletion, DeletionSucceeded deleted) {
        VersionId requested = deletion.version();
        xml.open("Deleted").element("Key", deletion.key().value());
        xml.optional("VersionId", requested == null ? null : requested.value());
        if (deleted.deleteMarker()) {
            VersionId marker = deleted.version();
            xml.element("DeleteMarker", true);
            xml.optional("DeleteMarkerVersionId", marker == null ? null : marker.value());
        }
        xml.close();
    }

    private static void write(XmlWriter xml, DeletionRequest deletion, DeletionRefused refused) {
        VersionId requested = deletion.version();
        S3ErrorCode code = ServiceFailureConverter.codeOf(refused.refusal());
        xml.open("Error").element("Key", deletion.key().value());
        xml.optional("VersionId", requested == null ? null : requested.value());
        xml.element("Code", code.code()).element("Message", code.message()).close();
    }
}
