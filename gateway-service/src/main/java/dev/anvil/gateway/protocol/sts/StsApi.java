package dev.anvil.gateway.protocol.sts;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException;
import dev.anvil.gateway.security.identityprovider.LdapIdentity;
import dev.anvil.gateway.security.identityprovider.LdapSignInException;
import dev.anvil.gateway.security.identityprovider.SignInMethods;
import dev.anvil.gateway.security.identityprovider.SignInRoleResolver;
import dev.anvil.gateway.security.identityprovider.WebIdentity;
import dev.anvil.gateway.security.identityprovider.WebIdentityVerifier;
import dev.anvil.s3.xml.XmlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;

/** The actions of STS. */
@Component
final class StsApi implements AwsQueryApi {
    private static final String WITH_WEB_IDENTITY = "AssumeRoleWithWebIdentity";
    /** An action of MinIO, whose clients also omit the role and the name of the session. */
    private static final String WITH_LDAP = "AssumeRoleWithLDAPIdentity";

    /** MinIO's clients send them with the identity token, which is sufficient. */
    private static final Set<String> WITHOUT_EFFECT = Set.of("WebIdentityAccessToken", "WebIdentityRefreshToken");

    private static final Pattern INVALID_NAME_CHARACTER = Pattern.compile("[^\\w+=,.@-]");
    private static final int MAX_NAME_CHARACTERS = 64;

    private static final Pattern ROLE_ARN = Pattern.compile("arn:aws:iam::((?:[0-9]{12})?):role/[\\x21-\\x7e]+");

    private final RoleSessionIssuer roles;
    private final UserSessionIssuer users;
    private final WebIdentityVerifier webIdentities;
    private final SignInRoleResolver signInRoles;
    private final SignInMethods signInMethods;

    StsApi(
            RoleSessionIssuer roles,
            UserSessionIssuer users,
            WebIdentityVerifier webIdentities,
            SignInRoleResolver signInRoles,
            SignInMethods signInMethods) {
        this.roles = roles;
        this.users = users;
        this.webIdentities = webIdentities;
        this.signInRoles = signInRoles;
        this.signInMethods = signInMethods;
    }

    @Override
    public String service() {
        return "sts";
    }

    @Override
    public String namespace() {
        return "https://sts.amazonaws.com/doc/2011-06-15/";
    }

    @Override
    public Set<String> actions() {
        return Set.of("AssumeRole", WITH_WEB_IDENTITY, WITH_LDAP, "GetCallerIdentity", "GetSessionToken");
    }

    @Override
    public Set<String> unsignedActions() {
        return Set.of(WITH_WEB_IDENTITY, WITH_LDAP);
    }

    @Override
    public Consumer<XmlWriter> execute(AwsQueryRequest request) {
        Consumer<XmlWriter> result = result(request);
        request.requireAllRead(WITHOUT_EFFECT);
        return result;
    }

    private Consumer<XmlWriter> result(AwsQueryRequest request) {
        if (request.action().equals(WITH_WEB_IDENTITY)) {
            return assumeRoleWithWebIdentity(request);
        }
        if (request.action().equals(WITH_LDAP)) {
            return assumeRoleWithLdap(request);
        }
        if (!(request.caller() instanceof Caller.User caller)) {
            throw AwsQueryException.accessDenied("The request must be signed.");
        }
        return switch (request.action()) {
            case "AssumeRole" ->
                users.isWithoutRole(caller, request)
                        ? users.assumeWithoutRole(caller, request)
                        : roles.assume(caller, request);
            case "GetSessionToken" -> users.sessionToken(caller, request);
            default -> callerIdentity(caller);
        };
    }

    private static Consumer<XmlWriter> callerIdentity(Caller.User caller) {
        return xml -> xml.element("Arn", caller.arn())
                .element("UserId", caller.userId())
                .element("Account", caller.tenant().accountId());
    }

    private Consumer<XmlWriter> assumeRoleWithWebIdentity(AwsQueryRequest request) {
        String token = request.required("WebIdentityToken");
        String role = request.parameter("RoleArn")
                .or(() -> signInRoles.roleFor(token))
                .orElseGet(() -> request.required("RoleArn"));
        WebIdentity identity;
        try {
            identity = webIdentities.verify(accountOf(role), token);
        } catch (InvalidWebIdentityException e) {
            throw new AwsQueryException(400, e.code().text(), String.valueOf(e.getMessage()));
        }
        List<Tag> tags = new ArrayList<>();
        identity.sessionTags().forEach((key, values) -> values.forEach(value -> tags.add(new Tag(key, value))));
        return roles.assume(
                new FederatedIdentity(
                        identity.providerArn(),
                        identity.subject(),
                        identity.conditionKeys(),
                        tags,
                        identity.transitiveTagKeys(),
                        signInRoles.adminRoleOf(identity)),
                withDefaults(request, role, identity.subject()),
                xml -> xml.element("SubjectFromWebIdentityToken", identity.subject())
                        .element("Audience", identity.audience())
                        .element("Provider", identity.providerArn()));
    }

    private Consumer<XmlWriter> assumeRoleWithLdap(AwsQueryRequest request) {
        String name = request.required("LDAPUsername");
        LdapIdentity identity;
        try {
            identity = signInMethods.directory().signIn(name, request.required("LDAPPassword"));
        } catch (LdapSignInException e) {
            String message = String.valueOf(e.getMessage());
            throw switch (e.reason()) {
                case WRONG_PASSWORD, NO_ROLE -> AwsQueryException.accessDenied(message);
                case TOO_MANY_ATTEMPTS -> new AwsQueryException(400, "Throttling", message);
                case UNAVAILABLE -> new AwsQueryException(503, "ServiceUnavailable", message);
            };
        }
        // The role follows from the groups, because trust policies usually allow it to everyone in the directory.
        request.parameter("RoleArn")
                .filter(role -> !role.equals(identity.roleArn()))
                .ifPresent(role -> {
                    throw AwsQueryException.accessDenied("The groups of this person do not have the role " + role);
                });
        FederatedIdentity federatedIdentity = new FederatedIdentity(
                "ldap",
                identity.dn(),
                Map.of(
                        "ldap:username", List.of(name),
                        "ldap:user", List.of(identity.dn()),
                        "ldap:groups", identity.groups()),
                List.of(),
                List.of(),
                identity.adminRole());
        return roles.assume(federatedIdentity, withDefaults(request, identity.roleArn(), name), _ -> {});
    }

    /** Adds the role and a name for the session if the request does not contain them. */
    private static AwsQueryRequest withDefaults(AwsQueryRequest request, String role, String userName) {
        String name = INVALID_NAME_CHARACTER.matcher(userName).replaceAll("-");
        return request.withDefault("RoleArn", role)
                .withDefault(
                        "RoleSessionName",
                        name.length() < 2
                                ? name + "--"
                                : name.substring(0, Math.min(name.length(), MAX_NAME_CHARACTERS)));
    }

    /**
     * Returns the account in {@code arn:aws:iam::ACCOUNT:role/NAME}. One account can have an empty id. Accepts only
     * printable characters, because the ARN is logged.
     */
    static String accountOf(String roleArn) {
        Matcher arn = ROLE_ARN.matcher(roleArn);
        if (!arn.matches()) {
            throw AwsQueryException.validation(roleArn + " is invalid");
        }
        return arn.group(1);
    }
}
