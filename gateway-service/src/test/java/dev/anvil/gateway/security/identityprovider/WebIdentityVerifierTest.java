package dev.anvil.gateway.security.identityprovider;

import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.EXPIRED_TOKEN;
import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.INVALID_TOKEN;
import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.PROVIDER_UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebIdentityVerifierTest {
    private static final String ACCOUNT = "123456789012";
    private static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

    private final IdentityProviderHttpClient http =
            documents(Set.of("127.0.0.1"), Set.of(), SystemDefaultDnsResolver.INSTANCE);
    private TestIssuer issuer;
    private String arn;

    private static IdentityProviderHttpClient documents(
            Set<String> plaintextHosts, Set<String> operatorIssuers, DnsResolver names) {
        return new IdentityProviderHttpClient(
                new TrustedAuthorities("ANVIL_IDENTITY_CA", ""), plaintextHosts, operatorIssuers::contains, names);
    }

    @BeforeEach
    void start() throws IOException {
        issuer = new TestIssuer();
        arn = "arn:aws:iam::" + ACCOUNT + ":oidc-provider/" + issuer.url().substring("http://".length());
    }

    @AfterEach
    void stop() throws IOException {
        issuer.close();
        http.close();
    }

    private WebIdentityVerifier verifier(Duration interval) {
        AccountOidcProvider provider =
                new AccountOidcProvider(arn, issuer.url(), List.of("anvil", "sts.amazonaws.com"));
        return new WebIdentityVerifier(
                name -> name.equals(arn) ? Optional.of(provider) : Optional.empty(),
                new TokenSignatureVerifier(http, interval),
                false,
                () -> NOW);
    }

    private WebIdentityVerifier verifier() {
        return verifier(Duration.ofSeconds(30));
    }

    private JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issuer(issuer.url())
                .subject("alice")
                .audience("anvil")
                .issueTime(Date.from(NOW))
                .expirationTime(Date.from(NOW.plusSeconds(300)));
    }

    private static void assertRefused(
            WebIdentityVerifier verifier, String token, InvalidWebIdentityException.Code code, String message) {
        assertThatExceptionOfType(InvalidWebIdentityException.class)
                .isThrownBy(() -> verifier.verify(ACCOUNT, token))
                .withMessageContaining(message)
                .satisfies(refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @Test
    void identityContainsClaimsAndSessionTags() throws InvalidWebIdentityException {
        JWTClaimsSet claims = claims().claim("azp", "browser")
                .claim("groups", List.of("staff", "admins"))
                .claim("email_verified", true)
                .claim("realm_access", Map.of("roles", List.of("writer")))
                .claim(
                        "https://aws.amazon.com/tags",
                        Map.of(
                                "principal_tags",
                                Map.of("Department", List.of("Engineering")),
                                "transitive_tag_keys",
                                List.of("Department")))
                .build();

        WebIdentity identity = verifier().verify(ACCOUNT, issuer.sign(claims));

        assertThat(identity.providerArn()).isEqualTo(arn);
        assertThat(identity.subject()).isEqualTo("alice");
        assertThat(identity.sessionTags()).containsExactly(Map.entry("Department", List.of("Engineering")));
        assertThat(identity.transitiveTagKeys()).containsExactly("Department");
        String prefix = issuer.url().substring("http://".length()) + ":";
        assertThat(identity.conditionKeys())
                .containsEntry(prefix + "sub", List.of("alice"))
                .containsEntry(prefix + "aud", List.of("browser"))
                .containsEntry(prefix + "oaud", List.of("anvil"))
                .containsEntry(prefix + "groups", List.of("staff", "admins"))
                .containsEntry(prefix + "email_verified", List.of("true"))
                .containsEntry(prefix + "realm_access.roles", List.of("writer"));
    }

    @Test
    void tokenIssuedToAClientOfTheProviderIsAccepted() throws InvalidWebIdentityException {
        JWTClaimsSet claims = claims().audience("account").claim("azp", "anvil").build();
        assertThat(verifier().verify(ACCOUNT, issuer.sign(claims)).audience()).isEqualTo("anvil");
    }

    @Test
    void tokenForAnotherAudienceIsRefusedBeforeTheProviderIsContacted() {
        assertRefused(
                verifier(),
                issuer.sign(claims().audience("other").build()),
                INVALID_TOKEN,
                "not among the client ids of " + arn);
        assertRefused(verifier(), issuer.sign(claims().audience(List.of()).build()), INVALID_TOKEN, "no audience");
        assertThat(issuer.keyRequests).hasValue(0);
    }

    @Test
    void providerWithoutClientIdsAcceptsNoToken() {
        AccountOidcProvider provider = new AccountOidcProvider(arn, issuer.url(), List.of());
        WebIdentityVerifier verifier = new WebIdentityVerifier(
                _ -> Optional.of(provider), new TokenSignatureVerifier(http, Duration.ofSeconds(30)), false, () -> NOW);
        assertRefused(verifier, issuer.sign(claims().build()), INVALID_TOKEN, "not among the client ids");
    }

    @Test
    void timesAreComparedWithAMinuteOfTolerance() throws InvalidWebIdentityException {
        WebIdentityVerifier verifier = verifier();
        JWTClaimsSet justExpired =
                claims().expirationTime(Date.from(NOW.minusSeconds(59))).build();
        assertThat(verifier.verify(ACCOUNT, issuer.sign(justExpired)).subject()).isEqualTo("alice");

        assertRefused(
                verifier,
                issuer.sign(
                        claims().expirationTime(Date.from(NOW.minusSeconds(60))).build()),
                EXPIRED_TOKEN,
                "expired at 2026-07-01T11:59:00Z");
        assertRefused(verifier, issuer.sign(claims().expirationTime(null).build()), INVALID_TOKEN, "no expiry time");
        assertRefused(
                verifier,
                issuer.sign(
                        claims().notBeforeTime(Date.from(NOW.plusSeconds(61))).build()),
                INVALID_TOKEN,
                "not valid yet");
    }

    @Test
    void onlyProvidersOfTheAccountAreContacted() throws IOException {
        try (TestIssuer otherIssuer = new TestIssuer()) {
            String token = otherIssuer.sign(claims().issuer(otherIssuer.url()).build());
            assertRefused(verifier(), token, INVALID_TOKEN, "no OpenID Connect provider for the issuer");
            assertThat(otherIssuer.keyRequests).hasValue(0);
        }
        String token = issuer.sign(claims().build());
        assertThatExceptionOfType(InvalidWebIdentityException.class)
                .isThrownBy(() -> verifier().verify("210987654321", token));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a.b",
                "a.b.c",
                "..",
                "eyJhbGciOiJSUzI1NiJ9..",
                "eyJhbGciOiJSUzI1NiJ9.W10.AA",
                "null.null.null"
            })
    void malformedTokensAreRefused(String token) {
        assertThatExceptionOfType(InvalidWebIdentityException.class)
                .isThrownBy(() -> verifier().verify(ACCOUNT, token))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo(INVALID_TOKEN));
    }

    @Test
    void longTokenIsRefusedWithoutParsing() {
        assertRefused(verifier(), "a".repeat(20_001), INVALID_TOKEN, "longer than 20000 characters");
    }

    @Test
    void unsignedTokensAndTokensSignedWithThePublicKeyAreRefused() throws JOSEException {
        assertRefused(verifier(), new PlainJWT(claims().build()).serialize(), INVALID_TOKEN, "not a signed");

        SignedJWT symmetric = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("first").build(), claims().build());
        symmetric.sign(new MACSigner(issuer.key().toECPublicKey().getEncoded()));
        assertRefused(verifier(), symmetric.serialize(), INVALID_TOKEN, "not signed by RSA or ECDSA");
    }

    @Test
    void signatureOfAnotherKeyWithTheSameIdIsRefused() {
        String forged = TestIssuer.sign(claims().build(), TestIssuer.newKey("first"));
        assertRefused(verifier(), forged, INVALID_TOKEN, "no valid signature");
    }

    @Test
    void newKeyIsReadWhenATokenUsesIt() throws InvalidWebIdentityException {
        WebIdentityVerifier verifier = verifier(Duration.ofMillis(1));
        verifier.verify(ACCOUNT, issuer.sign(claims().build()));
        issuer.rotate(TestIssuer.newKey("second"));

        assertThat(verifier.verify(ACCOUNT, issuer.sign(claims().build())).subject())
                .isEqualTo("alice");
        assertThat(issuer.keyRequests).hasValue(2);
    }

    @Test
    void replacedKeyWithTheSameIdIsReadWhenATokenUsesIt() throws InvalidWebIdentityException {
        WebIdentityVerifier verifier = verifier();
        verifier.verify(ACCOUNT, issuer.sign(claims().build()));
        issuer.rotate(TestIssuer.newKey("first"));

        assertThat(verifier.verify(ACCOUNT, issuer.sign(claims().build())).subject())
                .isEqualTo("alice");
        assertThat(issuer.keyRequests).hasValue(2);
    }

    @Test
    void forgedSignaturesCauseFewRequestsToTheProvider() throws InvalidWebIdentityException {
        WebIdentityVerifier verifier = verifier();
        String valid = issuer.sign(claims().build());
        String forged = TestIssuer.sign(claims().build(), TestIssuer.newKey("first"));
        for (int i = 0; i < 20; i++) {
            assertRefused(verifier, forged, INVALID_TOKEN, "of " + issuer.url());
        }
        verifier.verify(ACCOUNT, valid);
        assertThat(issuer.keyRequests.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void unknownKeyIdsCauseFewRequestsToTheProvider() throws InvalidWebIdentityException {
        WebIdentityVerifier verifier = verifier();
        String valid = issuer.sign(claims().build());
        String unknown = TestIssuer.sign(claims().build(), TestIssuer.newKey("unknown"));
        for (int i = 0; i < 20; i++) {
            assertRefused(verifier, unknown, INVALID_TOKEN, "of " + issuer.url());
        }
        verifier.verify(ACCOUNT, valid);
        assertThat(issuer.keyRequests.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void concurrentRequestsShareOneFetch() throws Exception {
        WebIdentityVerifier verifier = verifier();
        String token = issuer.sign(claims().build());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<WebIdentity> verification = () -> verifier.verify(ACCOUNT, token);
            List<Future<WebIdentity>> results = threads.invokeAll(Collections.nCopies(32, verification));
            for (Future<WebIdentity> result : results) {
                assertThat(result.get().subject()).isEqualTo("alice");
            }
        }
        assertThat(issuer.keyRequests).hasValue(1);
    }

    /** Each waiting request occupies a permit that others need. */
    @Test
    void fewRequestsWaitForAProviderThatDoesNotAnswer() throws Exception {
        CountDownLatch answer = new CountDownLatch(1);
        issuer.beforeAnswer = () -> {
            try {
                answer.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        };
        WebIdentityVerifier verifier = verifier();
        String token = issuer.sign(claims().build());
        int refused = 20;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<WebIdentity> results = new ExecutorCompletionService<>(threads);
            for (int i = 0; i < TokenSignatureVerifier.MAX_PER_ACCOUNT + refused; i++) {
                results.submit(() -> verifier.verify(ACCOUNT, token));
            }
            for (int i = 0; i < refused; i++) {
                Future<WebIdentity> first = results.poll(3, TimeUnit.SECONDS);
                assertThat(first)
                        .as("the request is refused before the provider answers")
                        .isNotNull();
                assertThatThrownBy(first::get).hasMessageContaining("Too many requests are waiting");
            }
            answer.countDown();
            for (int i = 0; i < TokenSignatureVerifier.MAX_PER_ACCOUNT; i++) {
                assertThat(results.take().get().subject()).isEqualTo("alice");
            }
        }
        assertThat(verifier.verify(ACCOUNT, token).subject()).isEqualTo("alice");
    }

    /** Administrators of accounts create providers, and anyone can make the gateway read their keys. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://127.0.0.1",
                "https://localhost",
                "https://0.0.0.0",
                "https://[::1]",
                "https://sso.example"
            })
    void providersOfAccountsCannotBeOnThisMachine(String url) throws Exception {
        DnsResolver names = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) throws UnknownHostException {
                return host.equals("sso.example")
                        ? new InetAddress[] {InetAddress.ofLiteral("127.0.0.1")}
                        : super.resolve(host);
            }
        };
        try (ServerSocketChannel service = ServerSocketChannel.open().bind(new InetSocketAddress(0))) {
            service.configureBlocking(false);
            String name = url + ":" + service.socket().getLocalPort();
            URI document = URI.create(name + "/.well-known/openid-configuration");
            try (IdentityProviderHttpClient tenants = documents(Set.of(), Set.of(), names)) {
                assertThatThrownBy(() -> tenants.get(name, document))
                        .hasMessageContaining("is an address of this machine");
                assertThat(service.accept()).as("a connection").isNull();
            }
        }
    }

    @Test
    void providersOfTheOperatorMayBeOnThisMachine() throws IOException {
        URI document = URI.create(issuer.url() + "/keys");
        try (IdentityProviderHttpClient operators =
                documents(Set.of(), Set.of(issuer.url()), SystemDefaultDnsResolver.INSTANCE)) {
            assertThat(operators.get(issuer.url(), document)).contains("first");
            assertThatThrownBy(() -> operators.get("http://other.example", document))
                    .hasMessageContaining("is not an https URL");
        }
    }

    @Test
    void unavailableProviderIsReportedAsSuch() {
        issuer.status = 500;
        WebIdentityVerifier verifier = verifier();
        String token = issuer.sign(claims().build());
        for (int i = 0; i < 5; i++) {
            assertRefused(verifier, token, PROVIDER_UNAVAILABLE, "cannot be read");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"http://127.0.0.1:1/metrics", "http://10.0.0.1/keys", "file:///etc/passwd", "null", "/keys"})
    void keysAreReadOnlyFromTheProviderOrByTls(String keysUrl) {
        issuer.keysUrl = keysUrl;
        assertRefused(verifier(), issuer.sign(claims().build()), PROVIDER_UNAVAILABLE, "cannot be read");
    }

    @Test
    void redirectsAreNotFollowed() {
        issuer.status = 302;
        assertRefused(verifier(), issuer.sign(claims().build()), PROVIDER_UNAVAILABLE, "cannot be read");
    }
}
