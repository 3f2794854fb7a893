package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;

/** Validates the public access block. */
final class PublicAccessBlockValidator implements BucketSettingValidator {
    private static final List<String> ELEMENTS =
            List.of("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets");

    @Override
    public String check(byte[] document) {
        return XmlReader.parse(document, "PublicAccessBlockConfiguration", PublicAccessBlockValidator::normalize);
    }

    private static String normalize(XmlElement root) {
        return XmlWriter.document(xml -> {
            xml.openRoot("PublicAccessBlockConfiguration");
            for (String name : ELEMENTS) {
                String text = root.text(name).map(String::strip).orElse("false");
                if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false")) {
                    throw XmlReader.malformed();
                }
                xml.element(name, Boolean.parseBoolean(text));
            }
            xml.close();
        });
    }
}
