package dev.anvil.gateway.protocol.s3.acl;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclGrant;
import dev.anvil.gateway.security.acl.AclPermission;
import dev.anvil.gateway.security.acl.CannedAcl;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The access control list in the headers of a request, either canned or as individual grants.
 *
 * @param canned null if the headers contain individual grants
 * @param grants the grantees of each permission, as in the headers
 */
record AclHeaders(@Nullable CannedAcl canned, Map<AclPermission, String> grants) {
    private static final String CANNED = "x-amz-acl";
    private static final String GRANT = "x-amz-grant-";

    AclHeaders {
        grants = Map.copyOf(grants);
    }

    /** Returns empty if the headers contain no list. */
    static Optional<AclHeaders> of(RequestHeaders headers) {
        String name = headers.get(CANNED);
        Map<String, String> grantHeaders = headers.withPrefix(GRANT);
        if (name == null && grantHeaders.isEmpty()) {
            return Optional.empty();
        }
        if (name != null && !grantHeaders.isEmpty()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST, "Specifying both Canned ACLs and Header Grants is not allowed");
        }
        if (name != null) {
            CannedAcl canned = CannedAcl.of(name).orElseThrow(() -> invalidArgument("Invalid ACL", CANNED, name));
            return Optional.of(new AclHeaders(canned, Map.of()));
        }
        Map<AclPermission, String> grants = new EnumMap<>(AclPermission.class);
        grantHeaders.forEach((permission, field) -> grants.put(permission(permission), field));
        return Optional.of(new AclHeaders(null, grants));
    }

    Acl acl(Grantee.User owner, Grantee.User bucketOwner, GranteeLookup grantees) {
        if (canned != null) {
            return canned.of(owner, bucketOwner);
        }
        List<AclGrant> parsed = new ArrayList<>();
        for (AclPermission permission : AclPermission.values()) {
            for (String text : split(grants.getOrDefault(permission, ""))) {
                parsed.add(new AclGrant(grantee(text, owner, grantees), permission));
            }
        }
        if (parsed.size() > Acl.MAX_GRANTS) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_ARGUMENT, "A list has at most " + Acl.MAX_GRANTS + " grants");
        }
        return new Acl(owner, parsed);
    }

    private static List<String> split(String field) {
        return Arrays.stream(field.split(",", -1))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    /** Parses {@code id="..."}, {@code emailAddress="..."} or {@code uri="..."}, with or without quotes. */
    private static Grantee grantee(String text, Grantee.User owner, GranteeLookup grantees) {
        int equals = text.indexOf('=');
        String kind = equals < 0 ? "" : text.substring(0, equals).strip();
        String value = text.substring(equals + 1).strip();
        if (value.length() > 1 && value.startsWith("\"") && value.endsWith("\"")) {
            value = value.substring(1, value.length() - 1);
        }
        return switch (kind) {
            case "id" -> grantees.withId(value, owner);
            case "emailAddress" -> grantees.withEmail(value);
            case "uri" -> GranteeLookup.group(value);
            default -> throw invalidArgument("Argument format not recognized", GRANT + "*", text);
        };
    }

    private static AclPermission permission(String header) {
        return switch (header) {
            case "read" -> AclPermission.READ;
            case "write" -> AclPermission.WRITE;
            case "read-acp" -> AclPermission.READ_ACP;
            case "write-acp" -> AclPermission.WRITE_ACP;
            case "full-control" -> AclPermission.FULL_CONTROL;
            default -> throw invalidArgument("Argument format not recognized", GRANT + header, "");
        };
    }
}
