package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.util.List;
import java.util.Set;

/** Functions for validating XML settings. */
final class SettingXmlValidation {
    private SettingXmlValidation() {}

    static String oneOf(XmlElement parent, String name, Set<String> allowed) {
        String text = parent.requiredText(name);
        if (!allowed.contains(text)) {
            throw XmlReader.malformed();
        }
        return text;
    }

    /** Returns the children with this name, of which there must be at least one. */
    static List<XmlElement> requiredChildren(XmlElement parent, String name, int max) {
        List<XmlElement> children = parent.children(name);
        if (children.isEmpty() || children.size() > max) {
            throw XmlReader.malformed();
        }
        return children;
    }
}
