package dev.anvil.gateway.protocol.sts;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import dev.anvil.gateway.protocol.query.AwsQueryConditionKeys;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.model.AdminRole;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.policy.PolicyRequest;
import dev.anvil.policy.RequestPrincipal;
import dev.anvil.s3.xml.XmlWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Starts sessions of roles for callers that the trust policy of the role accepts. */
@Component
final class RoleSessionIssuer {
    private static final Logger LOG = LoggerFactory.getLogger(RoleSessionIssuer.class);

    private static final Duration DEFAULT_DURATION = Duration.ofHours(1);
    /** The maximum for sessions that are started by a session of a role. */
    private static final Duration MAX_CHAINED_DURATION = Duration.ofHours(1);

    /** The claims of the identity provider that the session keeps. All of them would make its token too long. */
    private static final Set<String> SESSION_CLAIMS = Set.of("sub", "aud", "azp", "amr", "username", "user");

    private final RoleSource roles;
    private final IdentityCatalogue catalogue;
    private final CredentialIssuer credentials;

    RoleSessionIssuer(RoleSource roles, IdentityCatalogue catalogue, CredentialIssuer credentials) {
        this.roles = roles;
        this.catalogue = catalogue;
        this.credentials = credentials;
    }

    /** Executes {@code AssumeRole}. */
    Consumer<XmlWriter> assume(Caller.User caller, AwsQueryRequest request) {
        if (caller.permissions().accessKeyPolicy() != null) {
            // The policy would not limit the session of the role, which could change users and policies, for example.
            throw AwsQueryException.accessDenied("User: " + caller.arn() + " is not authorized to perform: sts:"
                    + request.action() + " with an access key that has a policy of its own");
        }
        if (caller.permissions().userSessionPolicy() != null) {
            throw AwsQueryException.accessDenied("User: " + caller.arn() + " is not authorized to perform: sts:"
                    + request.action() + " with temporary credentials of a user that a session policy limits");
        }
        RoleSessionRequest requested = RoleSessionRequest.of(request);
        Role role = roles.findByArn(requested.roleArn())
                .orElseThrow(() -> denied(caller.arn(), request.action(), requested.roleArn()));
        StsSession parent = caller.session();
        boolean chained = parent != null && parent.roleId() != null;
        List<Tag> tags = new ArrayList<>(requested.tags());
        Set<String> transitiveTags = new LinkedHashSet<>(requested.transitiveTags());
        String sourceIdentity = requested.sourceIdentity();
        if (parent != null) {
            for (Tag tag : parent.tags()) {
                if (parent.transitiveTags().contains(tag.key())) {
                    if (requested.tags().stream()
                            .anyMatch(requestedTag -> requestedTag.key().equals(tag.key()))) {
                        throw AwsQueryException.validation(
                                "The tag '" + tag.key() + "' is inherited from the calling session and cannot be set.");
                    }
                    tags.add(tag);
                    transitiveTags.add(tag.key());
                }
            }
            if (!parent.sourceIdentity().isEmpty()) {
                if (!sourceIdentity.isEmpty() && !sourceIdentity.equals(parent.sourceIdentity())) {
                    throw denied(caller.arn(), "SetSourceIdentity", role.arn());
                }
                sourceIdentity = parent.sourceIdentity();
            }
        }
        AwsQueryConditionKeys conditionKeys = conditionKeys(request, requested, role, tags)
                .with("sts:externalid", request.parameter("ExternalId").stream().toList());
        List<String> actions = new ArrayList<>(List.of("AssumeRole"));
        if (!tags.isEmpty()) {
            actions.add("TagSession");
        }
        if (!requested.sourceIdentity().isEmpty()) {
            actions.add("SetSourceIdentity");
        }
        boolean sameAccount = caller.tenant().id().equals(role.tenant().id());
        for (String action : actions) {
            if (!isTrusted(role, caller.permissions(), caller.principal(), sameAccount, action, conditionKeys)) {
                throw denied(caller.arn(), action, role.arn());
            }
        }
        Duration maxDuration = chained && MAX_CHAINED_DURATION.compareTo(role.maxSession()) < 0
                ? MAX_CHAINED_DURATION
                : role.maxSession();
        return start(
                role,
                requested,
                RoleSessionRequest.duration(requested.duration(), DEFAULT_DURATION, maxDuration),
                parent == null || parent.startedBy().isEmpty() ? caller.arn() : parent.startedBy(),
                caller.author().accessKeyId(),
                tags,
                List.copyOf(transitiveTags),
                sourceIdentity,
                "",
                List.of(),
                AdminRole.NONE,
                _ -> {});
    }

    /**
     * Starts a session for a caller without credentials that an identity provider has authenticated.
     *
     * @param additionalElements writes additional elements of the response
     */
    Consumer<XmlWriter> assume(
            FederatedIdentity identity, AwsQueryRequest request, Consumer<XmlWriter> additionalElements) {
        RoleSessionRequest requested = RoleSessionRequest.of(request);
        Role role = roles.findByArn(requested.roleArn())
                .orElseThrow(
                        () -> logRefusal(identity, request.action(), requested.roleArn(), "the role does not exist"));
        AwsQueryConditionKeys conditionKeys = conditionKeys(request, requested, role, identity.tags());
        identity.conditionKeys().forEach(conditionKeys::with);
        List<String> actions =
                identity.tags().isEmpty() ? List.of(request.action()) : List.of(request.action(), "TagSession");
        for (String action : actions) {
            if (!isTrusted(
                    role,
                    EffectivePermissions.NONE,
                    RequestPrincipal.federated(identity.provider()),
                    true,
                    action,
                    conditionKeys)) {
                throw logRefusal(
                        identity, action, role.arn(), "the trust policy of the role does not allow sts:" + action);
            }
        }
        List<Tag> claims = new ArrayList<>();
        identity.conditionKeys().forEach((key, values) -> {
            if (SESSION_CLAIMS.contains(key.substring(key.lastIndexOf(':') + 1))) {
                values.forEach(value -> claims.add(new Tag(key, value)));
            }
        });
        return start(
                role,
                requested,
                RoleSessionRequest.duration(requested.duration(), DEFAULT_DURATION, role.maxSession()),
                identity.description(),
                "",
                identity.tags(),
                identity.transitiveTags(),
                "",
                identity.provider(),
                claims,
                identity.adminRole(),
                additionalElements);
    }

    private static AwsQueryConditionKeys conditionKeys(
            AwsQueryRequest request, RoleSessionRequest requested, Role role, List<Tag> tags) {
        AwsQueryConditionKeys conditionKeys = new AwsQueryConditionKeys(request)
                .with("sts:rolesessionname", List.of(requested.name()))
                .with("sts:transitivetagkeys", requested.transitiveTags())
                .with(
                        "sts:sourceidentity",
                        requested.sourceIdentity().isEmpty() ? List.of() : List.of(requested.sourceIdentity()))
                .with("aws:tagkeys", tags.stream().map(Tag::key).distinct().toList());
        for (Tag tag : tags) {
            conditionKeys.with("aws:requesttag/" + tag.key(), Tag.valuesOf(tags, tag.key()));
        }
        for (Tag tag : role.tags()) {
            conditionKeys.with("aws:resourcetag/" + tag.key(), Tag.valuesOf(role.tags(), tag.key()));
            conditionKeys.with("iam:resourcetag/" + tag.key(), Tag.valuesOf(role.tags(), tag.key()));
        }
        return conditionKeys;
    }

    private static boolean isTrusted(
            Role role,
            EffectivePermissions permissions,
            RequestPrincipal principal,
            boolean sameAccount,
            String action,
            AwsQueryConditionKeys conditionKeys) {
        PolicyRequest policyRequest = new PolicyRequest(principal, "sts:" + action, role.arn(), conditionKeys);
        try {
            return Authorizer.isAllowed(permissions, Policy.ofTrust(role.trustPolicy()), sameAccount, policyRequest);
        } catch (MalformedPolicyException e) {
            LOG.warn(
                    "Role cannot be assumed, because its trust policy is invalid: {}: {}", role.arn(), e.explanation());
            return false;
        }
    }

    private Consumer<XmlWriter> start(
            Role role,
            RoleSessionRequest requested,
            Duration duration,
            String startedBy,
            String startingKey,
            List<Tag> tags,
            List<String> transitiveTags,
            String sourceIdentity,
            String provider,
            List<Tag> claims,
            AdminRole adminRole,
            Consumer<XmlWriter> additionalElements) {
        List<String> limits = requested.policies().documents(catalogue, role.tenant());
        CredentialIssuer.IssuedCredentials issued = credentials.issue((accessKeyId, secret, now) -> new StsSession(
                accessKeyId,
                secret,
                now,
                now.plus(duration),
                null,
                role.id(),
                requested.name(),
                limits,
                tags,
                transitiveTags,
                startedBy,
                startingKey,
                sourceIdentity,
                provider,
                claims,
                // Session policies limit the session, so it must not administer the installation either.
                limits.isEmpty() ? adminRole : AdminRole.NONE));
        String arn = AccessKeyResolver.sessionArn(role, requested.name());
        LOG.info(
                "Session {} started by {} with access key {}",
                arn,
                startedBy,
                issued.session().accessKeyId());
        return xml -> {
            issued.writeTo(xml);
            xml.open("AssumedRoleUser")
                    .element("AssumedRoleId", role.id() + ":" + requested.name())
                    .element("Arn", arn)
                    .close();
            xml.element("PackedPolicySize", issued.tokenSizePercent());
            if (!sourceIdentity.isEmpty()) {
                xml.element("SourceIdentity", sourceIdentity);
            }
            additionalElements.accept(xml);
        };
    }

    /** Logs the reason, because administrators otherwise cannot tell why a person cannot sign in. */
    private static AwsQueryException logRefusal(
            FederatedIdentity identity, String action, String roleArn, String reason) {
        LOG.info("Sign-in refused: {} cannot assume {}: {}", identity.description(), roleArn, reason);
        return denied(identity.subject(), action, roleArn);
    }

    private static AwsQueryException denied(String caller, String action, String roleArn) {
        return AwsQueryException.accessDenied(
                "User: " + caller + " is not authorized to perform: sts:" + action + " on resource: " + roleArn);
    }
}
