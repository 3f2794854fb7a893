package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.nimbusds.jwt.JWTClaimsSet;
import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.util.LDAPSDKException;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.security.identityprovider.AccountOidcProvider;
import dev.anvil.gateway.security.identityprovider.TestIssuer;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Exchanges tokens and passwords of people for credentials, which then work with S3. */
@RunsIn(Level.CI)
class SingleSignOnIT {
    private static final String ROLE_OF_STAFF = "staff-reader";
    private static final String ROLE_OF_ADMINISTRATORS = "administrators";
    /** The ACCOUNT of all users in {@link MemoryStore}. */
    private static final String ACCOUNT = "123456789012";

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static TestIssuer issuer;
    private static InMemoryDirectoryServer directory;
    private static TestGateway gateway;

    @BeforeAll
    static void start() throws IOException, LDAPSDKException {
        issuer = new TestIssuer();
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=example");
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(), 0, null));
        directory = new InMemoryDirectoryServer(config);
        directory.add("dn: dc=example", "objectClass: top", "dc: example");
        directory.add(
                "dn: uid=bob,dc=example",
                "objectClass: top",
                "uid: bob",
                "userPassword: secret",
                "memberOf: cn=staff,dc=example");
        directory.startListening();

        String role = "arn:aws:iam::" + ACCOUNT + ":role/" + ROLE_OF_STAFF;
        // The provider is set by variables and the directory as a stored setting, so that both ways are used.
        gateway = TestGateway.start(
                "--anvil.identity.providers[0].name=Acme",
                "--anvil.identity.providers[0].issuer=" + issuer.url(),
                "--anvil.identity.providers[0].client=anvil",
                "--anvil.identity.providers[0].roles=staff=" + role);
        gateway.store()
                .settings
                .add(new StoredSetting(
                        "ldap",
                        Map.of(
                                "url", "ldap://127.0.0.1:" + directory.getListenPort(),
                                "bind-dn", "uid={},dc=example",
                                "roles", "cn=staff,dc=example=" + role)));
        Credential owner = gateway.store().addUser("ANVILTESTACCESSKEY00", "s", "*|*");
        gateway.store().addBucket("photos", owner.tenant().id());
        String name = issuer.url().substring("http://".length());
        String provider = "arn:aws:iam::" + ACCOUNT + ":oidc-provider/" + name;
        gateway.store()
                .identityProviders
                .put(provider, new AccountOidcProvider(provider, issuer.url(), List.of("anvil")));
        gateway.store()
                .roles
                .add(
                        ROLE_OF_STAFF,
                        owner,
                        "[{'Effect':'Allow','Action':'sts:AssumeRoleWithWebIdentity','Principal':{'Federated':'"
                                + provider
                                + "'},'Condition':{'ForAnyValue:StringEquals':{'" + name + ":groups':'staff'}}},"
                                + "{'Effect':'Allow','Action':'sts:AssumeRoleWithLDAPIdentity',"
                                + "'Principal':{'Federated':'ldap'}}]",
                        "{'Effect':'Allow','Action':'s3:ListBucket','Resource':'*'}");
        gateway.store()
                .roles
                .add(
                        ROLE_OF_ADMINISTRATORS,
                        owner,
                        "[{'Effect':'Allow','Action':'sts:AssumeRoleWithLDAPIdentity',"
                                + "'Principal':{'Federated':'ldap'}}]",
                        "{'Effect':'Allow','Action':'*','Resource':'*'}");
    }

    @AfterAll
    static void stop() {
        gateway.close();
        directory.shutDown(true);
        issuer.close();
        HTTP.shutdownNow();
    }

    private static String token(String... groups) {
        Instant now = Instant.now();
        return issuer.sign(new JWTClaimsSet.Builder()
                .issuer(issuer.url())
                .subject("alice smith")
                .audience("anvil")
                .claim("groups", List.of(groups))
                .expirationTime(Date.from(now.plusSeconds(300)))
                .build());
    }

    private static HttpResponse<String> post(String... parameters) throws IOException, InterruptedException {
        StringBuilder form = new StringBuilder("Version=2011-06-15");
        for (int i = 0; i < parameters.length; i += 2) {
            form.append('&')
                    .append(parameters[i])
                    .append('=')
                    .append(URLEncoder.encode(parameters[i + 1], StandardCharsets.UTF_8));
        }
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.s3Port() + "/"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form.toString()))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static void assertCredentialsWork(HttpResponse<String> answer, String session) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body())
                .contains("<Arn>arn:aws:sts::" + ACCOUNT + ":assumed-role/" + ROLE_OF_STAFF + "/" + session + "</Arn>");
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + gateway.s3Port()))
                .region(Region.of("eu-test-1"))
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(AwsSessionCredentials.create(
                        element(answer, "AccessKeyId"),
                        element(answer, "SecretAccessKey"),
                        element(answer, "SessionToken"))))
                .build()) {
            assertThat(s3.listObjectsV2(list -> list.bucket("photos")).contents())
                    .isEmpty();
        }
    }

    private static String element(HttpResponse<String> answer, String name) {
        String xml = answer.body();
        return xml.substring(xml.indexOf("<" + name + ">") + name.length() + 2, xml.indexOf("</" + name + ">"));
    }

    @Test
    void providersAreListedWithoutCredentials() throws Exception {
        HttpResponse<String> answer = post("Action", "ListSignInProviders");
        assertThat(answer.body())
                .contains("<Name>Acme</Name>", "<Issuer>" + issuer.url() + "</Issuer>", "<ClientId>anvil</ClientId>");
    }

    @Test
    void storedProviderIsOfferedUntilItIsDeleted() throws Exception {
        StoredSetting stored =
                new StoredSetting("openid/Partner", Map.of("issuer", "https://partner.example", "client", "anvil"));
        gateway.store().settings.add(stored);
        assertThat(post("Action", "ListSignInProviders").body()).contains("<Name>Acme</Name>", "<Name>Partner</Name>");
        gateway.store().settings.remove(stored);
        assertThat(post("Action", "ListSignInProviders").body()).doesNotContain("Partner");
    }

    @Test
    void groupOfATokenChoosesTheRole() throws Exception {
        assertCredentialsWork(
                post("Action", "AssumeRoleWithWebIdentity", "WebIdentityToken", token("staff")), "alice-smith");
    }

    @Test
    void trustPolicyDecidesAboutARequestedRole() throws Exception {
        String token = token("visitors");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        logger.addAppender(log);
        HttpResponse<String> refused = post(
                "Action",
                "AssumeRoleWithWebIdentity",
                "WebIdentityToken",
                token,
                "RoleSessionName",
                "alice",
                "RoleArn",
                "arn:aws:iam::" + ACCOUNT + ":role/" + ROLE_OF_STAFF);
        logger.detachAppender(log);
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("<Code>AccessDenied</Code>");
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .noneMatch(line -> line.contains(token))
                .filteredOn(line -> line.startsWith("Sign-in refused: "))
                .singleElement()
                .asString()
                .contains("alice", ROLE_OF_STAFF, "trust policy");
    }

    @Test
    void invalidTokenIsRefusedWithTheCodeOfSts() throws Exception {
        HttpResponse<String> refused =
                post("Action", "AssumeRoleWithWebIdentity", "WebIdentityToken", token("staff") + "x");
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("<Code>InvalidIdentityToken</Code>");
    }

    @Test
    void passwordOfTheDirectoryIsExchanged() throws Exception {
        assertCredentialsWork(
                post("Action", "AssumeRoleWithLDAPIdentity", "LDAPUsername", "bob", "LDAPPassword", "secret"), "bob");
        HttpResponse<String> refused =
                post("Action", "AssumeRoleWithLDAPIdentity", "LDAPUsername", "bob", "LDAPPassword", "wrong");
        assertThat(refused.statusCode()).isEqualTo(403);
    }

    @Test
    void directoryUsersCannotRequestTheRoleOfAnotherGroup() throws Exception {
        HttpResponse<String> refused = post(
                "Action",
                "AssumeRoleWithLDAPIdentity",
                "LDAPUsername",
                "bob",
                "LDAPPassword",
                "secret",
                "RoleArn",
                "arn:aws:iam::" + ACCOUNT + ":role/" + ROLE_OF_ADMINISTRATORS);
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("do not have the role");
    }
}
