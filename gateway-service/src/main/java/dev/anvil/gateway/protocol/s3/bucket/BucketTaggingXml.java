package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.protocol.s3.header.TagCodec;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Converts the tags of a bucket to the stored document. */
public final class BucketTaggingXml {
    private BucketTaggingXml() {}

    /** Returns the tags in the request to create a bucket. */
    public static Optional<String> ofNewBucket(XmlElement tags) {
        return documentUnlessEmpty(TagCodec.of(tags, TagCodec.MAX_OF_BUCKET));
    }

    static Optional<String> documentUnlessEmpty(List<Tag> tags) {
        return tags.isEmpty() ? Optional.empty() : Optional.of(document(tags));
    }

    static List<Tag> tags(Optional<String> document) {
        return document.map(text -> TagCodec.of(text.getBytes(StandardCharsets.UTF_8), TagCodec.MAX_OF_BUCKET))
                .orElse(List.of());
    }

    static String document(List<Tag> tags) {
        return XmlWriter.document(xml -> {
            xml.openRoot("Tagging");
            TagCodec.write(xml, tags);
            xml.close();
        });
    }
}
