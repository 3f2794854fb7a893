package dev.anvil.gateway.protocol.sts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import dev.anvil.gateway.memory.LargeMemory;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.http.NoIdentities;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.CallerConditionKeys;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.s3.xml.XmlWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleSessionIssuerTest {
    private static final Instant NOW = Instant.parse("2026-11-20T10:00:00Z");
    private static final Credential EVE =
            MemoryGateway.credential("acme", "KEY", AdminRole.NONE, new ShortPolicy("object:read", "*"));
    private static final String ACCOUNT = EVE.tenant().accountId();
    private static final String TRUSTED = "'Principal':{'AWS':'" + EVE.iamUser().arn() + "'},'Action':'sts:AssumeRole'";

    private final Map<String, Role> roles = new HashMap<>();
    private final SessionTokenCodec tokens =
            new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.fixed(NOW), LargeMemory.account());
    private final AccessKeyResolver keys =
            new AccessKeyResolver(_ -> Optional.of(EVE), id -> Optional.ofNullable(roles.get(id)), tokens);
    private final RoleSessionIssuer sessions = new RoleSessionIssuer(
            new RoleSource() {
                @Override
                public Optional<Role> find(String roleId) {
                    return Optional.ofNullable(roles.get(roleId));
                }

                @Override
                public Optional<Role> findByArn(String arn) {
                    return roles.values().stream()
                            .filter(role -> role.arn().equals(arn))
                            .findFirst();
                }
            },
            new NoIdentities(),
            new CredentialIssuer(tokens, new Random(1), InstantSource.fixed(NOW)));

    private void addRole(String name, String statement) {
        roles.put(
                name,
                new Role(
                        name,
                        arn(name),
                        name,
                        EVE.tenant(),
                        ("{'Statement':[{'Effect':'Allow'," + statement + "}]}").replace('\'', '"'),
                        Duration.ofHours(2),
                        PrincipalPolicies.NONE,
                        List.of(new Tag("team", "blue"))));
    }

    private static String arn(String role) {
        return "arn:aws:iam::" + ACCOUNT + ":role/" + role;
    }

    /** Parameters as name, value, name, value. */
    private static AwsQueryRequest request(Caller caller, String role, String... more) {
        Map<String, String> parameters = new HashMap<>(Map.of("RoleArn", arn(role), "RoleSessionName", "eve"));
        for (int i = 0; i < more.length; i += 2) {
            parameters.put(more[i], more[i + 1]);
        }
        return new AwsQueryRequest(
                "ID",
                NOW,
                new RequestOrigin("https", "localhost", "/", "10.0.0.1", MemoryGateway.REGION, false),
                caller,
                "AssumeRole",
                parameters);
    }

    private Caller.User assume(Caller.User caller, String role, String... more) {
        return started(sessions.assume(caller, request(caller, role, more)));
    }

    private Caller.User started(Consumer<XmlWriter> result) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        XmlWriter xml = new XmlWriter(out).open("Result");
        result.accept(xml);
        xml.close().finish();
        String text = out.toString(StandardCharsets.UTF_8);
        return keys.find(between(text, "AccessKeyId"), between(text, "SessionToken"))
                .owner();
    }

    private static String between(String xml, String element) {
        int start = xml.indexOf("<" + element + ">") + element.length() + 2;
        return xml.substring(start, xml.indexOf("</" + element + ">"));
    }

    private static void assertRefused(String code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        AwsQueryException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    @Test
    void trustPolicyCanRequireAnExternalId() {
        addRole("partner", TRUSTED + ",'Condition':{'StringEquals':{'sts:ExternalId':'42'}}");
        Caller.User eve = keys.ownerOf(EVE);
        assertRefused("AccessDenied", () -> assume(eve, "partner"));
        assertRefused("AccessDenied", () -> assume(eve, "partner", "ExternalId", "43"));
        Caller.User session = assume(eve, "partner", "ExternalId", "42");
        assertThat(session.arn()).isEqualTo("arn:aws:sts::" + ACCOUNT + ":assumed-role/partner/eve");
        assertThat(session.author().id()).isEqualTo(ACCOUNT + ":partner/eve:" + eve.accessKeyId());
        assertThat(session.userId()).isEqualTo("partner:eve");
    }

    @Test
    void usersOfATrustedAccountNeedPermissionToAssumeARole() {
        addRole("internal", "'Principal':{'AWS':'" + ACCOUNT + "'},'Action':'sts:AssumeRole'");
        assertRefused("AccessDenied", () -> assume(keys.ownerOf(EVE), "internal"));
        Caller.User administrator = MemoryGateway.user("acme", new ShortPolicy("*", "*"));
        assertThat(assume(administrator, "internal").principal().role()).isEqualTo("internal");
        assertRefused(
                "AccessDenied", () -> assume(MemoryGateway.user("globex", new ShortPolicy("*", "*")), "internal"));
    }

    /** The policy of the access key would not limit the session of the role. */
    @ParameterizedTest
    @CsvSource({"s3:GetObject, arn:aws:s3:::photos/*", "*, *"})
    void accessKeyWithAPolicyOfItsOwnCannotAssumeRoles(String action, String resource) {
        addRole("trusting", TRUSTED);
        String policy = "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"%s\",\"Resource\":\"%s\"}}"
                .formatted(action, resource);
        Credential limited = new Credential(
                EVE.user(),
                EVE.userName(),
                EVE.clientId(),
                EVE.clientSecret(),
                EVE.tenant(),
                EVE.grants(),
                EVE.adminRole(),
                true,
                null,
                List.of(),
                EVE.iamUser(),
                policy);
        assertRefused("AccessDenied", () -> assume(keys.ownerOf(limited), "trusting"));
        assertThat(assume(keys.ownerOf(EVE), "trusting").name()).isEqualTo("trusting/eve");
    }

    /** The session policy would not limit the session of the role either. */
    @Test
    void limitedSessionOfAUserCannotAssumeRoles() {
        addRole("trusting", TRUSTED);
        String policy = "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"*\"}}";
        StsSession session =
                StsSession.ofAccessKey(keys.ownerOf(EVE), "ASIA", "secret", NOW, NOW.plusSeconds(900), List.of(policy));
        Caller.User limited =
                keys.find("ASIA", tokens.issue(session).orElseThrow()).owner();
        assertRefused("AccessDenied", () -> assume(limited, "trusting"));
    }

    @Test
    void sessionTagsNeedPermissionAndTransitiveOnesAreInherited() {
        addRole("plain", TRUSTED);
        addRole("tagged", TRUSTED.replace("'sts:AssumeRole'", "['sts:AssumeRole','sts:TagSession']"));
        addRole("next", "'Principal':{'AWS':'" + arn("tagged") + "'},'Action':['sts:AssumeRole','sts:TagSession']");
        String[] tags = {
            "Tags.member.1.Key", "team", "Tags.member.1.Value", "red",
            "Tags.member.2.Key", "shift", "Tags.member.2.Value", "night",
            "TransitiveTagKeys.member.1", "shift"
        };
        Caller.User eve = keys.ownerOf(EVE);
        assertRefused("AccessDenied", () -> assume(eve, "plain", tags));
        Caller.User tagged = assume(eve, "tagged", tags);
        assertThat(new CallerConditionKeys(tagged).of("aws:PrincipalTag/team")).containsExactly("red");
        Caller.User next = assume(tagged, "next");
        assertThat(next.author().accessKeyId()).isEqualTo(eve.accessKeyId());
        assertThat(new CallerConditionKeys(next).of("aws:PrincipalTag/team")).containsExactly("blue");
        assertThat(new CallerConditionKeys(next).of("aws:PrincipalTag/shift")).containsExactly("night");
        assertRefused(
                "ValidationError",
                () -> assume(tagged, "next", "Tags.member.1.Key", "shift", "Tags.member.1.Value", "day"));
    }

    @ParameterizedTest
    @CsvSource({
        "DurationSeconds, 899",
        "DurationSeconds, 7201",
        "DurationSeconds, soon",
        "RoleSessionName, a b",
        "RoleSessionName, x",
        "PolicyArns.member.1.arn, arn:aws:iam::aws:policy/None"
    })
    void parametersHaveLimits(String name, String value) {
        addRole("plain", TRUSTED);
        assertRefused("ValidationError", () -> assume(keys.ownerOf(EVE), "plain", name, value));
    }

    @Test
    void invalidSessionPolicyIsRefused() {
        addRole("plain", TRUSTED);
        assertRefused(
                "MalformedPolicyDocument",
                () -> assume(keys.ownerOf(EVE), "plain", "Policy", "{\"Statement\":[{\"Effect\":\"Allow\"}]}"));
    }

    @Test
    void trustPolicyAndLaterPoliciesCanUseTokenClaims() {
        addRole(
                "deploy",
                "'Principal':{'Federated':'provider'},'Action':'sts:AssumeRoleWithWebIdentity',"
                        + "'Condition':{'StringLike':{'ci.example.org:sub':'repo:acme/*'}}");
        assertRefused("AccessDenied", () -> federated("provider", "repo:globex/web"));
        assertRefused("AccessDenied", () -> federated("another", "repo:acme/web"));
        Caller.User session = federated("provider", "repo:acme/web");
        assertThat(new CallerConditionKeys(session).of("ci.example.org:sub")).containsExactly("repo:acme/web");
        assertThat(new CallerConditionKeys(session).of("jwt:sub")).containsExactly("repo:acme/web");
        assertThat(new CallerConditionKeys(session).of("jwt:azp")).containsExactly("runner");
        assertRefused("AccessDenied", () -> assume(keys.ownerOf(EVE), "deploy"));
    }

    @Test
    void administratorsLoseTheirAdminRoleInLimitedAndFurtherSessions() {
        addRole("deploy", "'Principal':{'Federated':'provider'},'Action':'sts:AssumeRoleWithWebIdentity'");
        addRole("next", "'Principal':{'AWS':'" + arn("deploy") + "'},'Action':'sts:AssumeRole'");
        Caller.User session = federated("provider", "alice");
        assertThat(adminRole(session)).isEqualTo(AdminRole.SUPER_ADMIN);
        assertThat(adminRole(assume(session, "next"))).isEqualTo(AdminRole.NONE);
        String policy = "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"s3:*\",\"Resource\":\"*\"}}";
        assertThat(adminRole(federated("provider", "alice", "Policy", policy))).isEqualTo(AdminRole.NONE);
    }

    private static AdminRole adminRole(Caller.User caller) {
        return Objects.requireNonNull(caller.session()).adminRole();
    }

    private Caller.User federated(String provider, String subject, String... more) {
        AwsQueryRequest signed = request(new Caller.Anonymous(), "deploy", more);
        AwsQueryRequest request = new AwsQueryRequest(
                signed.requestId(),
                signed.received(),
                signed.origin(),
                signed.caller(),
                "AssumeRoleWithWebIdentity",
                signed.parameters());
        return started(sessions.assume(
                new FederatedIdentity(
                        provider,
                        subject,
                        Map.of("ci.example.org:sub", List.of(subject), "ci.example.org:azp", List.of("runner")),
                        List.of(),
                        List.of(),
                        AdminRole.SUPER_ADMIN),
                request,
                _ -> {}));
    }
}
