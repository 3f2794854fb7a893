package dev.anvil.gateway.security.identityprovider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.SelfSignedCertificateGenerator;
import com.unboundid.util.LDAPSDKException;
import com.unboundid.util.ssl.KeyStoreKeyManager;
import com.unboundid.util.ssl.SSLUtil;
import com.unboundid.util.ssl.cert.X509Certificate;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.security.identityprovider.LdapSignInException.Reason;
import dev.anvil.model.AdminRole;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.File;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LdapDirectoryTest {
    private static final String ADMIN = "arn:aws:iam::123456789012:role/admin";
    private static final String READER = "arn:aws:iam::123456789012:role/reader";
    private static final String ROLES =
            "cn=admins,ou=groups,dc=example,dc=com=" + ADMIN + "; CN=Staff, OU=Groups,dc=example,dc=com=" + READER;

    /** Not the address that everyone uses for the own machine, so that the rules for other machines apply. */
    private static final String HOST = "127.0.0.2";

    private final AtomicLong nanos = new AtomicLong();
    private InMemoryDirectoryServer server;
    private DnsResolver names = SystemDefaultDnsResolver.INSTANCE;

    @BeforeEach
    void start() throws LDAPSDKException, UnknownHostException {
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=example,dc=com");
        config.setSchema(null);
        config.addAdditionalBindCredentials("cn=search", "search-secret");
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getByName(HOST), 0, null));
        server = new InMemoryDirectoryServer(config);
        server.add("dn: dc=example,dc=com", "objectClass: top", "dc: example");
        server.add("dn: ou=people,dc=example,dc=com", "objectClass: top", "ou: people");
        server.add("dn: ou=groups,dc=example,dc=com", "objectClass: top", "ou: groups");
        person("alice", "cn=staff,ou=groups,dc=example,dc=com");
        person("bob", "cn=visitors,ou=groups,dc=example,dc=com");
        person("o\\2c(x)*", "cn=staff,ou=groups,dc=example,dc=com");
        server.add(
                "dn: cn=admins,ou=groups,dc=example,dc=com",
                "objectClass: top",
                "cn: admins",
                "member: uid=alice,ou=people,dc=example,dc=com");
        server.startListening();
    }

    private void person(String uid, String group) throws LDAPSDKException {
        server.add(
                "dn: uid=" + uid + ",ou=people,dc=example,dc=com",
                "objectClass: top",
                "uid: " + uid.replace("\\2c", ","),
                "userPassword: secret",
                "memberOf: " + group);
    }

    @AfterEach
    void stop() {
        server.shutDown(true);
    }

    private LdapDirectory directory(LdapSettings.Bind bind, String groupBase, Set<String> plaintextHosts) {
        LdapSettings settings = new LdapSettings(
                "ldap://" + HOST + ":" + server.getListenPort(),
                bind,
                new LdapSettings.Search("ou=people,dc=example,dc=com", ""),
                new LdapSettings.Search(groupBase, ""),
                ROLES,
                "cn=admins,ou=groups,dc=example,dc=com=super-admin");
        return new LdapDirectory(
                settings,
                new TrustedAuthorities("ANVIL_IDENTITY_CA", ""),
                plaintextHosts,
                names,
                new PasswordAttemptLimit(nanos::get));
    }

    private LdapDirectory searching() {
        return directory(new LdapSettings.Bind("cn=search", "search-secret"), "", Set.of(HOST));
    }

    private LdapDirectory direct() {
        return directory(new LdapSettings.Bind("uid={},ou=people,dc=example,dc=com", ""), "", Set.of(HOST));
    }

    private static void assertRefused(LdapDirectory directory, String name, String password, Reason reason) {
        assertThatExceptionOfType(LdapSignInException.class)
                .isThrownBy(() -> directory.signIn(name, password))
                .satisfies(refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void ldapsRequiresATrustedCertificate(@TempDir Path folder) throws Exception {
        File keys = folder.resolve("keys").toFile();
        char[] pin = "secret-pin".toCharArray();
        SelfSignedCertificateGenerator.generateSelfSignedCertificate("test", keys, new String(pin), "PKCS12", "ldap");
        byte[] certificate =
                KeyStore.getInstance(keys, pin).getCertificate("ldap").getEncoded();
        Path authority = Files.writeString(folder.resolve("ca.pem"), new X509Certificate(certificate).toPEMString());
        var sockets = new SSLUtil(new KeyStoreKeyManager(keys, pin), null).createSSLServerSocketFactory();
        var config = new InMemoryDirectoryServerConfig(server.getConfig());
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPSConfig("ldaps", InetAddress.getLoopbackAddress(), 0, sockets, null));
        server.shutDown(true);
        server = new InMemoryDirectoryServer(config);
        server.startListening();
        LdapSettings plain = searching().settings();
        LdapSettings settings = new LdapSettings(
                "ldaps://127.0.0.1:" + server.getListenPort(), plain.bind(), plain.user(), plain.group(), ROLES, "");
        Function<String, LdapDirectory> trusting = file -> new LdapDirectory(
                settings,
                new TrustedAuthorities("ANVIL_IDENTITY_CA", file),
                Set.of(),
                names,
                new PasswordAttemptLimit(nanos::get));

        assertThat(trusting.apply(authority.toString()).problem()).isEmpty();
        assertThat(trusting.apply("").problem()).isPresent();
    }

    @Test
    void answersOfASignInAreLimitedTogether() throws LDAPSDKException {
        for (String letter : List.of("a", "b", "c")) {
            server.add(
                    "dn: cn=" + letter.repeat(400_000) + ",ou=groups,dc=example,dc=com",
                    "objectClass: top",
                    "member: uid=alice,ou=people,dc=example,dc=com");
        }
        LdapDirectory directory = directory(
                new LdapSettings.Bind("cn=search", "search-secret"), "ou=groups,dc=example,dc=com", Set.of(HOST));

        assertThatThrownBy(() -> directory.signIn("alice", "secret")).hasMessageContaining("not available");
    }

    @Test
    void aRefusedAddressIsNotContacted() {
        names = LocalAddressFilter.allowing(Set.of(), SystemDefaultDnsResolver.INSTANCE);
        assertRefused(direct(), "alice", "secret", Reason.UNAVAILABLE);
        assertThat(direct().problem().orElseThrow()).contains("ANVIL_ALLOWED_LOCAL_HOSTS");
    }

    @Test
    void roleFollowsFromTheGroupsOfTheUser() throws LdapSignInException {
        LdapIdentity alice = new LdapIdentity(
                "uid=alice,ou=people,dc=example,dc=com",
                List.of("cn=staff,ou=groups,dc=example,dc=com"),
                READER,
                AdminRole.NONE);
        assertThat(searching().signIn("alice", "secret")).isEqualTo(alice);
        assertThat(direct().signIn("alice", "secret")).isEqualTo(alice);
        LdapDirectory withGroups = directory(
                new LdapSettings.Bind("cn=search", "search-secret"), "ou=groups,dc=example,dc=com", Set.of(HOST));
        assertThat(withGroups.signIn("alice", "secret").roleArn()).isEqualTo(ADMIN);
        assertThat(withGroups.signIn("alice", "secret").adminRole()).isEqualTo(AdminRole.SUPER_ADMIN);
        assertRefused(searching(), "bob", "secret", Reason.NO_ROLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "a*", "alice)(uid=*", "alice,ou=people", "mallory", " ", "\0", "alice\0"})
    void specialCharactersDoNotChangeTheSearch(String name) {
        assertRefused(searching(), name, "secret", Reason.WRONG_PASSWORD);
        assertRefused(direct(), name, "secret", Reason.WRONG_PASSWORD);
    }

    @Test
    void specialCharactersAreValidInNames() throws LdapSignInException {
        assertThat(searching().signIn("o,(x)*", "secret").roleArn()).isEqualTo(READER);
        assertThat(direct().signIn("o,(x)*", "secret").roleArn()).isEqualTo(READER);
    }

    @Test
    void emptyPasswordIsNoAnonymousLogin() {
        assertRefused(searching(), "alice", "", Reason.WRONG_PASSWORD);
        assertRefused(direct(), "alice", "", Reason.WRONG_PASSWORD);
    }

    @Test
    void passwordsCanBeGuessedOnlySlowly() throws LdapSignInException {
        LdapDirectory directory = searching();
        for (int i = 0; i < PasswordAttemptLimit.MAX_ATTEMPTS; i++) {
            assertRefused(directory, i % 2 == 0 ? "alice" : " ALICE", "wrong", Reason.WRONG_PASSWORD);
        }
        assertRefused(directory, "alice", "secret", Reason.TOO_MANY_ATTEMPTS);
        assertRefused(directory, "bob", "wrong", Reason.WRONG_PASSWORD);

        nanos.addAndGet(PasswordAttemptLimit.PERIOD.toNanos());
        for (int i = 0; i < 2 * PasswordAttemptLimit.MAX_ATTEMPTS; i++) {
            assertThat(directory.signIn("alice", "secret").roleArn()).isEqualTo(READER);
        }
    }

    @Test
    void unavailableDirectoryIsReported() {
        LdapDirectory directory = searching();
        server.shutDown(true);
        assertRefused(directory, "alice", "secret", Reason.UNAVAILABLE);
    }

    @Test
    void passwordIsNotSentToRemoteServersWithoutTls() {
        // The server does not support StartTLS.
        LdapDirectory directory = directory(new LdapSettings.Bind("cn=search", "search-secret"), "", Set.of());
        assertRefused(directory, "alice", "secret", Reason.UNAVAILABLE);
    }
}
