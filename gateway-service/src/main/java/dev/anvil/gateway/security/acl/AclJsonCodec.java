package dev.anvil.gateway.security.acl;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The format in which the catalogue stores access control lists. The SQL of restores reads the grants too. */
public final class AclJsonCodec {
    private static final JsonMapper JSON = new JsonMapper();

    private AclJsonCodec() {}

    public static String encode(Acl acl) {
        ObjectNode root = JSON.createObjectNode();
        root.put("owner", acl.owner().id()).put("ownerName", acl.owner().displayName());
        ArrayNode grants = root.putArray("grants");
        for (AclGrant grant : acl.grants()) {
            ObjectNode node =
                    grants.addObject().put("permission", grant.permission().name());
            switch (grant.grantee()) {
                case Grantee.User user -> node.put("user", user.id()).put("name", user.displayName());
                case Grantee.Group group -> node.put("group", group.name());
            }
        }
        return root.toString();
    }

    /** An unreadable list is an error, because treating it as empty would silently remove permissions. */
    public static Acl parse(String text) {
        try {
            JsonNode root = JSON.readTree(text);
            List<AclGrant> grants = new ArrayList<>();
            for (JsonNode grant : root.path("grants")) {
                grants.add(new AclGrant(
                        grantee(grant),
                        AclPermission.valueOf(grant.path("permission").asString(""))));
            }
            return new Acl(
                    new Grantee.User(
                            root.path("owner").asString(""),
                            root.path("ownerName").asString("")),
                    grants);
        } catch (JacksonException | IllegalArgumentException e) {
            throw new IllegalStateException("invalid access control list in the catalogue", e);
        }
    }

    /** Returns null if the object belongs to the bucket's owner and is private. */
    public static @Nullable Acl ofObject(ObjectAttributes attributes) {
        String acl = attributes.acl();
        return acl == null ? null : parse(acl);
    }

    private static Grantee grantee(JsonNode grant) {
        return grant.has("group")
                ? Grantee.Group.valueOf(grant.path("group").asString(""))
                : new Grantee.User(
                        grant.path("user").asString(""), grant.path("name").asString(""));
    }
}
