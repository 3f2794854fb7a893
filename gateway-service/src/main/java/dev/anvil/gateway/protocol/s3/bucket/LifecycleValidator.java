package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.lifecycle.LifecycleDocumentParser;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlWriter;
import java.util.Set;

/** Validates lifecycle configurations. They are stored with an id for each rule. */
final class LifecycleValidator implements BucketSettingValidator {
    /** The elements with significant leading and trailing spaces. */
    private static final Set<String> UNTRIMMED_ELEMENTS = Set.of("Prefix", "Key", "Value");

    /** Sufficient for a thousand rules. */
    @Override
    public int maxBytes() {
        return 1 << 20;
    }

    @Override
    public String check(byte[] document) {
        return XmlWriter.document(xml -> {
            xml.openRoot("LifecycleConfiguration");
            LifecycleDocumentParser.parse(document, (rule, element) -> {
                xml.open("Rule").element("ID", rule.id());
                element.children().stream()
                        .filter(child -> !child.name().equals("ID"))
                        .forEach(child -> copy(child, xml));
                xml.close();
            });
            xml.close();
        });
    }

    private static void copy(XmlElement element, XmlWriter xml) {
        String name = element.name();
        if (UNTRIMMED_ELEMENTS.contains(name)) {
            xml.element(name, element.text());
        } else if (name.equals("Date")) {
            xml.element(name, LifecycleDocumentParser.date(element.text()));
        } else if (element.children().isEmpty()) {
            xml.element(name, element.text().strip());
        } else {
            xml.open(name);
            element.children().forEach(child -> copy(child, xml));
            xml.close();
        }
    }
}
