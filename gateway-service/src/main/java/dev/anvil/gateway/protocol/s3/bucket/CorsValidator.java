package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates CORS configurations. */
final class CorsValidator implements BucketSettingValidator {
    private static final int MAX_RULES = 100;
    private static final int MAX_VALUES = 100;
    /** The name of a header, which may contain wildcards. */
    private static final Pattern NAME = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");

    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE", "HEAD");

    @Override
    public String check(byte[] document) {
        return XmlReader.parse(document, "CORSConfiguration", CorsValidator::normalize);
    }

    private static String normalize(XmlElement root) {
        List<XmlElement> rules = SettingXmlValidation.requiredChildren(root, "CORSRule", MAX_RULES);
        rules.forEach(CorsValidator::check);
        return XmlWriter.document(xml -> {
            xml.openRoot("CORSConfiguration");
            rules.forEach(rule -> write(xml, rule));
            xml.close();
        });
    }

    private static void check(XmlElement rule) {
        for (XmlElement method : SettingXmlValidation.requiredChildren(rule, "AllowedMethod", MAX_VALUES)) {
            if (!METHODS.contains(method.text())) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST,
                        "Found unsupported HTTP method in CORS config. Unsupported method is " + method.text());
            }
        }
        SettingXmlValidation.requiredChildren(rule, "AllowedOrigin", MAX_VALUES).forEach(CorsValidator::requireOneStar);
        rule.children("AllowedHeader").forEach(CorsValidator::requireOneStar);
        rule.children("AllowedHeader").forEach(CorsValidator::requireName);
        rule.children("ExposeHeader").forEach(CorsValidator::requireName);
        rule.text("MaxAgeSeconds").ifPresent(CorsValidator::requireNumber);
    }

    private static void requireOneStar(XmlElement pattern) {
        if (pattern.text().indexOf('*') != pattern.text().lastIndexOf('*')) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    pattern.name() + " \"" + pattern.text() + "\" can not have more than one wildcard.");
        }
    }

    private static void requireName(XmlElement header) {
        if (!NAME.matcher(header.text().strip()).matches()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    header.name() + " \"" + header.text() + "\" contains invalid character.");
        }
    }

    private static void requireNumber(String text) {
        if (!text.strip().matches("-?[0-9]{1,9}")) {
            throw XmlReader.malformed();
        }
    }

    private static void write(XmlWriter xml, XmlElement rule) {
        xml.open("CORSRule");
        for (String name :
                List.of("ID", "AllowedHeader", "AllowedMethod", "AllowedOrigin", "ExposeHeader", "MaxAgeSeconds")) {
            rule.children(name).forEach(value -> xml.element(name, value.text().strip()));
        }
        xml.close();
    }
}
