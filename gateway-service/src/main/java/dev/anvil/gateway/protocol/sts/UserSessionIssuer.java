package dev.anvil.gateway.protocol.sts;

import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.protocol.query.AwsQueryConditionKeys;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.policy.PolicyRequest;
import dev.anvil.s3.xml.XmlWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;

/**
 * Starts sessions of the calling user. They have the permissions that the user and its access key have at the time of
 * each request, so starting one needs no permission.
 */
@Component
final class UserSessionIssuer {
    private static final Duration DEFAULT_TOKEN_DURATION = Duration.ofHours(12);
    private static final Duration MAX_TOKEN_DURATION = Duration.ofHours(36);
    private static final Duration MAX_ROOT_TOKEN_DURATION = Duration.ofHours(1);

    /** The limits of MinIO, whose clients call AssumeRole without a role. */
    private static final Duration DEFAULT_DURATION = Duration.ofHours(1);

    private static final Duration MAX_DURATION = Duration.ofDays(365);

    /** It also matches misspelled ARNs of roles, which must not give the permissions of the caller. */
    private static final Pattern ARN = Pattern.compile("arn:aws[^:]*:[^:]*:[^:]*:([^:]*):", Pattern.CASE_INSENSITIVE);

    private static final Pattern ROLE_NAME = Pattern.compile("[\\w+=,.@-]{1,64}");
    private static final Pattern ACCOUNT_ID = Pattern.compile("([0-9]{12})?");

    private final TenantSource tenants;
    private final IdentityCatalogue catalogue;
    private final CredentialIssuer credentials;

    UserSessionIssuer(TenantSource tenants, IdentityCatalogue catalogue, CredentialIssuer credentials) {
        this.tenants = tenants;
        this.catalogue = catalogue;
        this.credentials = credentials;
    }

    /** Executes {@code GetSessionToken}. */
    Consumer<XmlWriter> sessionToken(Caller.User caller, AwsQueryRequest request) {
        requirePermanentKey(caller, "GetSessionToken");
        Duration duration = RoleSessionRequest.duration(
                RoleSessionRequest.duration(request),
                DEFAULT_TOKEN_DURATION,
                caller.root() ? MAX_ROOT_TOKEN_DURATION : MAX_TOKEN_DURATION);
        return issue(caller, duration, List.of())::writeTo;
    }

    /**
     * Returns whether a request for {@code AssumeRole} means no role. MinIO ignores the role, so its users omit it or
     * make one up. An ARN in an account of this installation is never such a placeholder, and neither is
     * a text that ends with the name of one of the caller's roles.
     */
    boolean isWithoutRole(Caller.User caller, AwsQueryRequest request) {
        String role = request.parameter("RoleArn").orElse("");
        String ownAccount = caller.tenant().accountId();
        if (!ownAccount.isEmpty() && role.contains(ownAccount) || endsWithOwnRole(caller, role)) {
            return false;
        }
        Matcher arn = ARN.matcher(role);
        if (!arn.find()) {
            return true;
        }
        String account = arn.group(1);
        return !caller.tenant().accountNames().contains(account)
                && !(ACCOUNT_ID.matcher(account).matches()
                        && tenants.findByAccountId(account).isPresent());
    }

    private boolean endsWithOwnRole(Caller.User caller, String role) {
        String name = role.substring(role.lastIndexOf('/') + 1).strip();
        return ROLE_NAME.matcher(name).matches()
                && catalogue
                        .find(caller.tenant().id(), IdentityCatalogue.Kind.ROLE, name)
                        .isPresent();
    }

    /** Executes {@code AssumeRole} without a role. */
    Consumer<XmlWriter> assumeWithoutRole(Caller.User caller, AwsQueryRequest request) {
        requirePermanentKey(caller, "AssumeRole without a role");
        // Only conditions use these two. Tags and a source identity remain unread, so that they are refused.
        AwsQueryConditionKeys conditionKeys = new AwsQueryConditionKeys(request)
                .with(
                        "sts:rolesessionname",
                        request.parameter("RoleSessionName").stream().toList())
                .with("sts:externalid", request.parameter("ExternalId").stream().toList());
        // The resource is not the placeholder, with which the caller could avoid a denial.
        if (caller.permissions()
                .denyExplicitly(new PolicyRequest(caller.principal(), "sts:AssumeRole", caller.arn(), conditionKeys))) {
            throw AwsQueryException.accessDenied("User: " + caller.arn()
                    + " is not authorized to perform: sts:AssumeRole because a policy denies it");
        }
        CredentialIssuer.IssuedCredentials issued = issue(
                caller,
                RoleSessionRequest.duration(RoleSessionRequest.duration(request), DEFAULT_DURATION, MAX_DURATION),
                SessionPolicies.of(request).documents(catalogue, caller.tenant()));
        return xml -> {
            issued.writeTo(xml);
            xml.open("AssumedRoleUser")
                    .element("AssumedRoleId", caller.userId())
                    .element("Arn", caller.arn())
                    .close();
            xml.element("PackedPolicySize", issued.tokenSizePercent());
        };
    }

    /** A session could otherwise extend its time, or leave its policies behind. */
    private static void requirePermanentKey(Caller.User caller, String call) {
        if (caller.session() != null) {
            throw AwsQueryException.accessDenied("Cannot call " + call + " with session credentials");
        }
    }

    private CredentialIssuer.IssuedCredentials issue(Caller.User caller, Duration duration, List<String> policies) {
        return credentials.issue((accessKeyId, secret, now) ->
                StsSession.ofAccessKey(caller, accessKeyId, secret, now, now.plus(duration), policies));
    }
}
