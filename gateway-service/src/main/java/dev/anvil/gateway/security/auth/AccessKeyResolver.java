package dev.anvil.gateway.security.auth;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.cache.RoleLookup;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.UserId;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.policy.RequestPrincipal;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.signature.AccessKey;
import dev.anvil.signature.AccessKeyLookup;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Looks up access keys, permanent and temporary ones, with the permissions of their owner. Policies are parsed once for
 * each cached credential, role and session.
 */
public final class AccessKeyResolver implements AccessKeyLookup<Caller.User> {
    private static final String TEMPORARY_PREFIX = "ASIA";

    private final CredentialLookup credentials;
    private final RoleLookup roles;
    private final SessionTokenCodec tokens;

    /**
     * Weak keys: an entry is removed when the credential that it was created from is no longer used. Soft values: the
     * garbage collector can remove them together with the keys.
     */
    private final LoadingCache<Credential, Caller.User> users = Caffeine.newBuilder()
            .executor(Runnable::run)
            .weakKeys()
            .softValues()
            .build(this::loadUser);

    private final LoadingCache<Role, EffectivePermissions> rolePermissions = Caffeine.newBuilder()
            .executor(Runnable::run)
            .weakKeys()
            .softValues()
            .build(role -> permissions(role.policies()));

    private final LoadingCache<StsSession, SessionState> sessions = Caffeine.newBuilder()
            .executor(Runnable::run)
            .weakKeys()
            .softValues()
            .expireAfterAccess(Duration.ofMinutes(1))
            .build(SessionState::new);

    /** The owner of a session. It is valid until its source, the credential or role, is replaced. */
    private record CachedOwner(Object source, Caller.User owner) {}

    private static final class SessionState {
        private final List<Policy> sessionPolicies;
        private volatile @Nullable CachedOwner cached;

        SessionState(StsSession session) {
            List<Policy> parsed = new ArrayList<>();
            for (String document : session.policies()) {
                parsed.add(parse("SessionPolicy", document));
            }
            this.sessionPolicies = List.copyOf(parsed);
        }
    }

    public AccessKeyResolver(CredentialLookup credentials, RoleLookup roles, SessionTokenCodec tokens) {
        this.credentials = credentials;
        this.roles = roles;
        this.tokens = tokens;
    }

    @Override
    public AccessKey<Caller.User> find(String accessKeyId, @Nullable String token) {
        if (token != null && accessKeyId.startsWith(TEMPORARY_PREFIX)) {
            StsSession session = tokens.verify(token);
            if (!session.accessKeyId().equals(accessKeyId)) {
                throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
            }
            return new AccessKey<>(List.of(session.secret()), ownerOf(session));
        }
        Credential credential = credentials
                .find(accessKeyId)
                .filter(Credential::enabled)
                .orElseThrow(() ->
                        new S3ErrorException(S3ErrorCode.INVALID_ACCESS_KEY_ID).with("AWSAccessKeyId", accessKeyId));
        if (token != null) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
        }
        return new AccessKey<>(credential.secrets(), ownerOf(credential), secret -> ownerOf(credential, secret));
    }

    /** Returns a caller with its present permissions. Fails if its access key, its secret or its session has ended. */
    public Caller.User findAgain(Caller.User caller, @Nullable String token) {
        AccessKey<Caller.User> key = find(caller.accessKeyId(), token);
        return key.secrets().stream()
                .map(key.signer())
                .filter(user -> user.id().equals(caller.id()) && Objects.equals(user.secret(), caller.secret()))
                .findFirst()
                .orElseThrow(() -> new S3ErrorException(
                        S3ErrorCode.ACCESS_DENIED, "The secret that has signed this request was replaced."));
    }

    /** Returns the user that owns a permanent access key. */
    public Caller.User ownerOf(Credential credential) {
        return users.get(credential);
    }

    /** Returns the user as a caller that has used this secret, which may be an older one during a rotation. */
    public Caller.User ownerOf(Credential credential, String secret) {
        Caller.User user = users.get(credential);
        return secret.equals(credential.clientSecret()) ? user : user.withSecret(SecretFingerprint.of(secret));
    }

    /** Returns the user with only the permissions in these scopes, which an access token may have. */
    public Caller.User withScopes(Caller.User user, List<ShortPolicy> scopes) {
        return new Caller.User(
                user.id(),
                user.name(),
                user.tenant(),
                user.accessKeyId(),
                user.arn(),
                user.userId(),
                false,
                permissions(PrincipalPolicies.of(scopes)),
                user.principal(),
                user.tags(),
                user.session(),
                user.secret());
    }

    private Caller.User ownerOf(StsSession session) {
        SessionState state = sessions.get(session);
        return session.roleId() == null ? userSession(session, state) : roleSession(session, state);
    }

    /** A session is valid only while the access key that requested it is enabled and accepts the same secret. */
    private Caller.User userSession(StsSession session, SessionState state) {
        StsSession.Parent key = session.parent();
        if (key == null) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
        }
        Credential parent = credentials
                .find(key.accessKeyId())
                .filter(found -> found.user().toString().equals(key.user()))
                .filter(Credential::enabled)
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.INVALID_TOKEN));
        CachedOwner cached = state.cached;
        if (cached == null || cached.source() != parent) {
            if (parent.secrets().stream()
                    .noneMatch(secret -> SecretFingerprint.of(secret).equals(key.secret()))) {
                throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
            }
            Caller.User user = users.get(parent);
            cached = new CachedOwner(
                    parent,
                    new Caller.User(
                            user.id(),
                            user.name(),
                            user.tenant(),
                            session.accessKeyId(),
                            user.arn(),
                            user.userId(),
                            user.root(),
                            state.sessionPolicies.isEmpty()
                                    ? user.permissions()
                                    : user.permissions().withUserSessionPolicies(state.sessionPolicies),
                            user.principal(),
                            user.tags(),
                            session,
                            null));
            state.cached = cached;
        }
        return cached.owner();
    }

    private Caller.User roleSession(StsSession session, SessionState state) {
        Role role = Optional.ofNullable(session.roleId())
                .flatMap(roles::find)
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.INVALID_TOKEN));
        CachedOwner cached = state.cached;
        if (cached == null || cached.source() != role) {
            Tenant tenant = role.tenant();
            cached = new CachedOwner(
                    role,
                    new Caller.User(
                            new UserId(UUID.nameUUIDFromBytes(role.id().getBytes(StandardCharsets.UTF_8))),
                            role.name() + "/" + session.name(),
                            tenant,
                            session.accessKeyId(),
                            sessionArn(role, session.name()),
                            role.id() + ":" + session.name(),
                            false,
                            limitBySession(rolePermissions.get(role), state),
                            RequestPrincipal.session(tenant.accountNames(), role.name(), session.name()),
                            mergeTags(role.tags(), session.tags()),
                            session,
                            null));
            state.cached = cached;
        }
        return cached.owner();
    }

    /** Returns the ARN of a session of the role. */
    public static String sessionArn(Role role, String session) {
        return "arn:aws:sts::" + role.tenant().accountId() + ":assumed-role/" + role.name() + "/" + session;
    }

    private static EffectivePermissions limitBySession(EffectivePermissions permissions, SessionState state) {
        return state.sessionPolicies.isEmpty() ? permissions : permissions.limitedBy(state.sessionPolicies);
    }

    /** Tags of the session replace those of the role. */
    private static List<Tag> mergeTags(List<Tag> roleTags, List<Tag> sessionTags) {
        List<Tag> merged = new ArrayList<>(sessionTags);
        for (Tag tag : roleTags) {
            if (sessionTags.stream().noneMatch(sessionTag -> sessionTag.key().equals(tag.key()))) {
                merged.add(tag);
            }
        }
        return merged;
    }

    private Caller.User loadUser(Credential credential) {
        IamUser iamUser = credential.iamUser();
        Tenant tenant = credential.tenant();
        EffectivePermissions permissions = iamUser.root() ? EffectivePermissions.ROOT : permissions(iamUser.policies());
        String policy = credential.policy();
        return new Caller.User(
                credential.user(),
                credential.userName(),
                tenant,
                credential.clientId(),
                iamUser.arn(),
                iamUser.userId(),
                iamUser.root(),
                policy == null ? permissions : permissions.withAccessKeyPolicy(parse("AccessKeyPolicy", policy)),
                RequestPrincipal.user(tenant.accountNames(), credential.userName()),
                iamUser.tags(),
                null,
                SecretFingerprint.of(credential.clientSecret()));
    }

    /** Returns the permissions that these policies grant, without those of a session. */
    public EffectivePermissions permissions(PrincipalPolicies documents) {
        List<Policy> policies = new ArrayList<>();
        for (PrincipalPolicies.Named policy : documents.policies()) {
            policies.add(parse(policy.name(), policy.document()));
        }
        EffectivePermissions permissions = EffectivePermissions.of(policies);
        String boundary = documents.boundary();
        return boundary == null ? permissions : permissions.limitedBy(List.of(parse("PermissionsBoundary", boundary)));
    }

    private static Policy parse(String name, String document) {
        try {
            return Policy.ofIdentity(name, document);
        } catch (MalformedPolicyException e) {
            // The policy was validated when it was set. Ignoring it now could allow what it denies.
            throw new IllegalStateException("invalid policy " + name + " in the catalogue", e);
        }
    }
}
