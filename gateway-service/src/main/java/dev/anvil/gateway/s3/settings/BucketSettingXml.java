package dev.anvil.gateway.s3.settings;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Functions for validating XML settings. */
final class BucketSettingXml {
    private BucketSettingXml() {}

    static String of(Consumer<XmlWriter> document) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        XmlWriter xml = new XmlWriter(out);
        document.accept(xml);
        xml.finish();
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Returns the trimmed text of a required child element. */
    static String required(XmlElement parent, String name) {
        return parent.text(name).map(String::strip).orElseThrow(BucketSettingXml::malformed);
    }

    static String oneOf(XmlElement parent, String name, Set<String> allowed) {
        String text = required(parent, name);
        if (!allowed.contains(text)) {
            throw malformed();
        }
        return text;
    }

    /** Returns the children with this name, of which there must be at least one. */
    static List<XmlElement> requiredChildren(XmlElement parent, String name, int max) {
        List<XmlElement> children = parent.children(name);
        if (children.isEmpty() || children.size() > max) {
            throw malformed();
        }
        return children;
    }

    static S3ErrorException malformed() {
        return new S3ErrorException(S3ErrorCode.MALFORMED_XML);
    }
}
