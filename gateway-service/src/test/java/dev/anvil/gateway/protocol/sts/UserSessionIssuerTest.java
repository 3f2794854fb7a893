package dev.anvil.gateway.protocol.sts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.memory.LargeMemory;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.MemoryTenants;
import dev.anvil.gateway.protocol.http.NoIdentities;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.model.AdminRole;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserSessionIssuerTest {
    private static final Instant NOW = Instant.parse("2026-11-20T10:00:00Z");
    private static final Tenant ACME = MemoryGateway.user("acme").tenant();
    private static final UserId EVE = UserId.create();
    private static final String ALL = allow("*");
    private static final String DENIES_ASSUME_ROLE = """
            {"Statement":[{"Effect":"Allow","Action":"*","Resource":"*"},
            {"Effect":"Deny","Action":"sts:AssumeRole","NotResource":"arn:xxx:*"}]}""";

    private Optional<Credential> stored = Optional.of(key(EVE, true, ALL, null));
    private final SessionTokenCodec tokens =
            new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.fixed(NOW), LargeMemory.account());
    private final AccessKeyResolver keys = new AccessKeyResolver(_ -> stored, _ -> Optional.empty(), tokens);
    private final UserSessionIssuer sessions = new UserSessionIssuer(
            new MemoryTenants("acme", "globex"),
            new NoIdentities() {
                @Override
                public Optional<Identity> find(TenantId account, Kind kind, String name) {
                    return Optional.of(new Identity("", PrincipalPolicies.of(List.of()), List.of(), ""))
                            .filter(_ -> kind == Kind.ROLE && name.equals("existing"));
                }
            },
            new CredentialIssuer(tokens, new Random(1), InstantSource.fixed(NOW)));

    @ParameterizedTest
    @CsvSource({
        "'',                                       true",
        "arn:xxx:xxx:xxx:xxxx,                     true",
        "arn:minio:iam:::role/x,                   true",
        "arn:aws:iam:::role/x,                     true",
        "arn:aws:iam::999999999999:role/x,         true",
        "arn:aws:iam::minio:role/x,                true",
        "arn:aws:iam::OWN:role/missing,            false",
        "arn:aws:iam:OWN:role/reader,              false",
        "ARN:aws-cn:iam::OTHER:role/missing,       false",
        "arn:aws:iam:::role/existing,              false",
        "existing,                                 false",
        "arn:aws:iam::OTHER:role/missing,          false",
        "arn:aws:iam::acme:role/missing,           false",
        "arn:aws:sts::OWN:assumed-role/reader/eve, false",
        "' arn:aws:iam::OWN:role/reader',          false",
    })
    void arnsInAccountsOfTheInstallationAreNoPlaceholders(String arn, boolean placeholder) {
        String role = arn.replace("OWN", ACME.accountId())
                .replace("OTHER", MemoryGateway.user("globex").tenant().accountId());
        assertThat(sessions.isWithoutRole(user(), request(user(), Map.of("RoleArn", role))))
                .isEqualTo(placeholder);
    }

    @ParameterizedTest
    @CsvSource({
        "s3:*,         ,             ,             s3:GetObject s3:PutObject",
        "s3:*,         ,             s3:GetObject, s3:GetObject",
        "s3:GetObject, ,             *,            s3:GetObject",
        "s3:*,         s3:GetObject, *,            s3:GetObject",
        "s3:*,         s3:GetObject, ,             s3:GetObject",
        "s3:*,         s3:*,         s3:PutObject, s3:PutObject",
    })
    void sessionHasWhatTheUserTheAccessKeyAndTheSessionPolicyAllow(
            String ofUser, @Nullable String ofKey, @Nullable String ofSession, String allowed) {
        stored = Optional.of(key(EVE, true, allow(ofUser), ofKey == null ? null : allow(ofKey)));
        String session = assume(user(), ofSession == null ? Map.of() : Map.of("Policy", allow(ofSession)));
        assertThat(allowedActions(session)).containsExactly(allowed.split(" ", -1));
    }

    @Test
    void sessionLosesPermissionsWithItsUser() {
        String session = assume(user(), Map.of("Policy", ALL));
        assertThat(allowedActions(session)).hasSize(2);
        stored = Optional.of(key(EVE, true, allow("s3:GetObject"), null));
        assertThat(allowedActions(session)).containsExactly("s3:GetObject");
    }

    @Test
    void sessionEndsIfItsAccessKeyIsDisabledDeletedOrGivenToAnotherUser() {
        String session = assume(user(), Map.of());
        for (Optional<Credential> later : List.of(
                Optional.of(key(EVE, false, ALL, null)),
                Optional.<Credential>empty(),
                Optional.of(key(UserId.create(), true, ALL, null)))) {
            stored = later;
            assertThatThrownBy(() -> owner(session)).isInstanceOf(S3ErrorException.class);
        }
    }

    @Test
    void sessionEndsWithTheSecretThatRequestedIt() {
        String before = assume(user(), Map.of());
        stored = Optional.of(withSecrets("new", List.of(new Credential.RetiringSecret("secret", NOW.plusSeconds(60)))));
        String ofOld = assume(keys.find("KEY", null).signer().apply("secret"), Map.of());
        String ofNew = assume(keys.find("KEY", null).signer().apply("new"), Map.of());
        for (String session : List.of(before, ofOld, ofNew)) {
            assertThat(allowedActions(session)).hasSize(2);
        }

        stored = stored.flatMap(key -> key.asOf(NOW.plusSeconds(60)));
        assertThatThrownBy(() -> owner(before)).isInstanceOf(S3ErrorException.class);
        assertThatThrownBy(() -> owner(ofOld)).isInstanceOf(S3ErrorException.class);
        assertThat(allowedActions(ofNew)).hasSize(2);

        stored = Optional.of(withSecrets("reset", List.of()));
        assertThatThrownBy(() -> owner(ofNew)).isInstanceOf(S3ErrorException.class);
    }

    private static Credential withSecrets(String secret, List<Credential.RetiringSecret> retiring) {
        IamUser iamUser = key(EVE, true, ALL, null).iamUser();
        return new Credential(
                EVE, "eve", "KEY", secret, ACME, List.of(), AdminRole.NONE, true, null, retiring, iamUser, null);
    }

    @Test
    void sessionCannotStartAnother() {
        Caller.User session = owner(assume(user(), Map.of()));
        assertRefused("AccessDenied", () -> assume(session, Map.of()));
        assertRefused("AccessDenied", () -> sessions.sessionToken(session, request(session, Map.of())));
    }

    @Test
    void sessionOfAnAdministratorHasNoAdminRole() {
        assertThat(session(Map.of()).adminRole()).isEqualTo(AdminRole.NONE);
    }

    @Test
    void explicitDenialAppliesWhateverThePlaceholderIs() {
        for (Credential key :
                List.of(key(EVE, true, DENIES_ASSUME_ROLE, null), key(EVE, true, ALL, DENIES_ASSUME_ROLE))) {
            stored = Optional.of(key);
            assertRefused("AccessDenied", () -> assume(user(), Map.of("RoleArn", "arn:xxx:xxx:xxx:xxxx")));
        }
    }

    @Test
    void durationIsAnHourByDefaultAndAtMostAYear() {
        assertThat(session(Map.of()).expires()).isEqualTo(NOW.plusSeconds(3_600));
        assertThat(session(Map.of("DurationSeconds", "31536000")).expires()).isEqualTo(NOW.plus(Duration.ofDays(365)));
        assertRefused("ValidationError", () -> assume(user(), Map.of("DurationSeconds", "31536001")));
    }

    @Test
    void invalidAndMissingPoliciesAreRefused() {
        assertRefused("MalformedPolicyDocument", () -> assume(user(), Map.of("Policy", "{")));
        assertRefused(
                "ValidationError",
                () -> assume(user(), Map.of("PolicyArns.member.1.arn", "arn:aws:iam::aws:policy/None")));
    }

    private static String allow(String action) {
        return "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"" + action + "\",\"Resource\":\"*\"}}";
    }

    private static Credential key(UserId user, boolean enabled, String userPolicy, @Nullable String keyPolicy) {
        PrincipalPolicies policies =
                new PrincipalPolicies(List.of(new PrincipalPolicies.Named("own", userPolicy)), null);
        return new Credential(
                user,
                "eve",
                "KEY",
                "secret",
                ACME,
                List.of(),
                AdminRole.SUPER_ADMIN,
                enabled,
                null,
                List.of(),
                new IamUser("AIDA", "arn:aws:iam::" + ACME.accountId() + ":user/eve", false, policies, List.of()),
                keyPolicy);
    }

    private Caller.User user() {
        return keys.ownerOf(stored.orElseThrow());
    }

    private static AwsQueryRequest request(Caller caller, Map<String, String> parameters) {
        RequestOrigin origin = new RequestOrigin("https", "localhost", "/", "10.0.0.1", MemoryGateway.REGION, false);
        return new AwsQueryRequest("ID", NOW, origin, caller, "AssumeRole", parameters);
    }

    /** Returns the response. */
    private String assume(Caller.User caller, Map<String, String> parameters) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        XmlWriter xml = new XmlWriter(out).open("Result");
        sessions.assumeWithoutRole(caller, request(caller, parameters)).accept(xml);
        xml.close().finish();
        return out.toString(StandardCharsets.UTF_8);
    }

    private StsSession session(Map<String, String> parameters) {
        return Objects.requireNonNull(owner(assume(user(), parameters)).session());
    }

    private Caller.User owner(String response) {
        return keys.find(between(response, "AccessKeyId"), between(response, "SessionToken"))
                .owner();
    }

    private List<String> allowedActions(String response) {
        return Stream.of("s3:GetObject", "s3:PutObject")
                .filter(action -> Authorizer.allows(owner(response), action, "arn:aws:s3:::photos/cat", _ -> List.of()))
                .toList();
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
}
