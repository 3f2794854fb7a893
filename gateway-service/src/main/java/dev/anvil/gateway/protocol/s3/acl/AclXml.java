package dev.anvil.gateway.protocol.s3.acl;

import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclGrant;
import dev.anvil.gateway.security.acl.AclPermission;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Reads and writes access control lists as XML. */
public final class AclXml {
    private static final String XSI = "http://www.w3.org/2001/XMLSchema-instance";
    private static final String DISPLAY_NAME = "DisplayName";

    private AclXml() {}

    public static S3Response response(Acl acl) {
        return S3Response.ok().xml(xml -> {
            xml.openRoot("AccessControlPolicy").open("Owner");
            writeUser(xml, acl.owner());
            xml.close().open("AccessControlList");
            for (AclGrant grant : groupsFirst(acl.grants())) {
                xml.open("Grant");
                switch (grant.grantee()) {
                    case Grantee.User user -> {
                        xml.openWith("Grantee", "xmlns:xsi", XSI, "xsi:type", "CanonicalUser");
                        writeUser(xml, user);
                    }
                    case Grantee.Group group ->
                        xml.openWith("Grantee", "xmlns:xsi", XSI, "xsi:type", "Group")
                                .element("URI", group.uri());
                }
                xml.close().element("Permission", grant.permission().name()).close();
            }
            xml.close().close();
        });
    }

    /** The order has no meaning in S3, but some tools compare lists after sorting only the grants to users. */
    private static List<AclGrant> groupsFirst(List<AclGrant> grants) {
        return grants.stream()
                .sorted(Comparator.comparing(grant -> !(grant.grantee() instanceof Grantee.Group)))
                .toList();
    }

    private static void writeUser(XmlWriter xml, Grantee.User user) {
        xml.element("ID", user.id());
        xml.optional(DISPLAY_NAME, user.displayName().isEmpty() ? null : user.displayName());
    }

    /** The owner cannot be changed, so a document with another owner is refused. */
    static Acl read(byte[] document, Grantee.User owner, GranteeLookup grantees) {
        return XmlReader.parse(document, "AccessControlPolicy", root -> read(root, owner, grantees));
    }

    private static Acl read(XmlElement root, Grantee.User owner, GranteeLookup grantees) {
        XmlElement ownerElement = root.child("Owner").orElseThrow(AclXml::malformed);
        String ownerId = required(ownerElement, "ID");
        ownerElement.ignore(DISPLAY_NAME);
        List<XmlElement> grants =
                root.child("AccessControlList").orElseThrow(AclXml::malformed).children("Grant");
        if (grants.size() > Acl.MAX_GRANTS) {
            throw malformed();
        }
        Acl acl = new Acl(
                owner,
                grants.stream().map(grant -> grant(grant, owner, grantees)).toList());
        if (!ownerId.equals(owner.id())) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
        }
        return acl;
    }

    private static AclGrant grant(XmlElement grant, Grantee.User owner, GranteeLookup grantees) {
        XmlElement grantee = grant.child("Grantee").orElseThrow(AclXml::malformed);
        // Validates the grant before looking up the grantee.
        AclPermission permission = permission(required(grant, "Permission"));
        return new AclGrant(grantee(grantee, owner, grantees), permission);
    }

    private static Grantee grantee(XmlElement grantee, Grantee.User owner, GranteeLookup grantees) {
        grantee.ignore(DISPLAY_NAME);
        return switch (grantee.attribute("type").orElse("")) {
            case "CanonicalUser" -> grantees.withId(required(grantee, "ID"), owner);
            case "AmazonCustomerByEmail" -> grantees.withEmail(required(grantee, "EmailAddress"));
            case "Group" -> GranteeLookup.group(required(grantee, "URI"));
            default -> throw malformed();
        };
    }

    private static AclPermission permission(String text) {
        return Arrays.stream(AclPermission.values())
                .filter(permission -> permission.name().equals(text))
                .findFirst()
                .orElseThrow(AclXml::malformed);
    }

    private static String required(XmlElement parent, String name) {
        return parent.text(name).map(String::strip).orElseThrow(AclXml::malformed);
    }

    private static S3ErrorException malformed() {
        return new S3ErrorException(S3ErrorCode.MALFORMED_ACL);
    }
}
