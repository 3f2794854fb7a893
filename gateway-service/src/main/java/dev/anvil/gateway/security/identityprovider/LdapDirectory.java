package dev.anvil.gateway.security.identityprovider;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import dev.anvil.gateway.security.identityprovider.LdapSignInException.Reason;
import dev.anvil.model.AdminRole;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.DnsResolver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies passwords with an LDAP directory, such as Active Directory, and finds the groups of people. */
public final class LdapDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(LdapDirectory.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CONNECTIONS = 16;
    private static final int MAX_GROUPS = 1_000;
    private static final int MAX_NAME_CHARACTERS = 256;

    private final LdapSettings settings;
    private final GroupMapping<String> roles;
    private final GroupMapping<AdminRole> adminRoles;
    private final TrustedAuthorities authorities;
    private final boolean plaintext;
    private final DnsResolver names;
    private final PasswordAttemptLimit attempts;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

    LdapDirectory(
            LdapSettings settings,
            TrustedAuthorities authorities,
            Set<String> plaintextHosts,
            DnsResolver names,
            PasswordAttemptLimit attempts) {
        this.settings = settings;
        this.roles = GroupMapping.toRoles("ANVIL_IDENTITY_LDAP_ROLES", settings.roles(), LdapDirectory::normalize);
        this.adminRoles =
                GroupMapping.toAdminRoles("ANVIL_IDENTITY_LDAP_ADMINS", settings.admins(), LdapDirectory::normalize);
        this.authorities = authorities;
        this.names = names;
        this.attempts = attempts;
        String host = settings.isEnabled() ? URI.create(settings.url()).getHost() : "";
        this.plaintext = IssuerUrlValidator.isLoopback(host) || plaintextHosts.contains(host);
    }

    /** Returns the person with this name and password. */
    public LdapIdentity signIn(String name, String password) throws LdapSignInException {
        if (!settings.isEnabled()) {
            throw new LdapSignInException(
                    Reason.UNAVAILABLE, "LDAP is not configured: see `anvil admin settings set --help`");
        }
        // Directories accept an empty password as an anonymous login (RFC 4513, 5.1.2).
        if (name.isBlank() || name.length() > MAX_NAME_CHARACTERS || password.isEmpty()) {
            throw wrongPassword();
        }
        boolean acquired = false;
        try {
            acquired = connections.tryAcquire(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (!acquired) {
                throw new LdapSignInException(Reason.UNAVAILABLE, "Too many people are signing in: try again");
            }
            try (LDAPConnection connection = connect()) {
                return authenticate(connection, name, password);
            }
        } catch (LDAPException e) {
            LOG.warn("LDAP sign-in failed: {}: {}", e.getResultCode(), e.getMessage());
            throw new LdapSignInException(Reason.UNAVAILABLE, "The directory is not available");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LdapSignInException(Reason.UNAVAILABLE, "Interrupted");
        } finally {
            if (acquired) {
                connections.release();
            }
        }
    }

    /** Returns the reason why people cannot sign in now, if there is one. */
    Optional<String> problem() {
        try (LDAPConnection connection = connect()) {
            if (!settings.bind().isDirect()) {
                connection.bind(settings.bind().dn(), settings.bind().password());
            }
            return Optional.empty();
        } catch (LDAPException e) {
            return Optional.of(e.getResultCode() + ": " + e.getMessage());
        }
    }

    public LdapSettings settings() {
        return settings;
    }

    GroupMapping<String> roles() {
        return roles;
    }

    GroupMapping<AdminRole> adminRoles() {
        return adminRoles;
    }

    private LDAPConnection connect() throws LDAPException {
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setConnectTimeoutMillis((int) TIMEOUT.toMillis());
        options.setResponseTimeoutMillis(TIMEOUT.toMillis());
        options.setUseSynchronousMode(true);
        options.setMaxMessageSize(LdapSocketFactory.MAX_RECEIVED_BYTES);
        options.setFollowReferrals(false);
        options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        URI url = URI.create(settings.url());
        boolean tls = url.getScheme().equals("ldaps");
        int port = url.getPort() >= 0 ? url.getPort() : tls ? 636 : 389;
        LDAPConnection connection = new LDAPConnection(
                new LdapSocketFactory(url.getHost(), tls ? authorities.context().getSocketFactory() : null, TIMEOUT),
                options);
        try {
            connection.connect(url.getHost(), names.resolve(url.getHost())[0], port, (int) TIMEOUT.toMillis());
        } catch (UnknownHostException e) {
            throw new LDAPException(ResultCode.CONNECT_ERROR, e.getMessage(), e);
        }
        if (!tls && !plaintext) {
            startTls(connection);
        }
        return connection;
    }

    private void startTls(LDAPConnection connection) throws LDAPException {
        try {
            ResultCode result = connection
                    .processExtendedOperation(
                            new StartTLSExtendedRequest(authorities.context().getSocketFactory()))
                    .getResultCode();
            if (!result.equals(ResultCode.SUCCESS)) {
                throw new LDAPException(result, "the server refuses StartTLS");
            }
        } catch (LDAPException e) {
            connection.close();
            throw e;
        }
    }

    private LdapIdentity authenticate(LDAPConnection connection, String name, String password)
            throws LDAPException, LdapSignInException {
        String dn;
        String attemptKey;
        if (settings.bind().isDirect()) {
            dn = directDn(name);
            attemptKey = normalize(dn);
        } else {
            connection.bind(settings.bind().dn(), settings.bind().password());
            Optional<String> found = find(connection, name);
            // An unknown name gets a DN that does not exist, so that the response takes as long as for a wrong
            // password.
            dn = found.orElse("cn=unknown," + settings.user().base());
            // Different names may find the same person.
            attemptKey = found.map(LdapDirectory::normalize).orElse(name);
        }
        if (!attempts.tryAttempt(attemptKey)) {
            throw new LdapSignInException(
                    Reason.TOO_MANY_ATTEMPTS,
                    "Too many attempts for this name: try again in " + PasswordAttemptLimit.PERIOD.toMinutes()
                            + " minutes");
        }
        try {
            connection.bind(dn, password);
        } catch (LDAPException e) {
            if (Set.of(ResultCode.INVALID_CREDENTIALS, ResultCode.NO_SUCH_OBJECT, ResultCode.INVALID_DN_SYNTAX)
                    .contains(e.getResultCode())) {
                throw wrongPassword();
            }
            throw e;
        }
        attempts.reset(attemptKey);
        if (!settings.bind().isDirect()) {
            connection.bind(settings.bind().dn(), settings.bind().password());
        }
        List<String> groups = groups(connection, dn);
        String role = roles.roleFor(groups)
                .orElseThrow(() -> new LdapSignInException(Reason.NO_ROLE, "No group of this person has a role"));
        return new LdapIdentity(dn, groups, role, adminRoles.roleFor(groups).orElse(AdminRole.NONE));
    }

    /** Inserts the name as an attribute value, so that special characters cannot change the DN. */
    private String directDn(String name) throws LDAPException {
        DN template = new DN(settings.bind().dn());
        RDN templateRdn = template.getRDN();
        RDN rdn = new RDN(
                templateRdn.getAttributeNames()[0],
                templateRdn.getAttributeValues()[0].replace(LdapSettings.PLACEHOLDER, name));
        return new DN(rdn, template.getParent()).toString();
    }

    private Optional<String> find(LDAPConnection connection, String name) throws LDAPException {
        SearchRequest request = new SearchRequest(
                settings.user().base(),
                SearchScope.SUB,
                filter(settings.user().filter(), name),
                SearchRequest.NO_ATTRIBUTES);
        request.setSizeLimit(2);
        List<SearchResultEntry> found = connection.search(request).getSearchEntries();
        return found.size() == 1 ? Optional.of(found.getFirst().getDN()) : Optional.empty();
    }

    private List<String> groups(LDAPConnection connection, String dn) throws LDAPException {
        if (settings.group().base().isBlank()) {
            SearchResultEntry entry = connection.getEntry(dn, "memberOf");
            String[] groups = entry == null ? null : entry.getAttributeValues("memberOf");
            return groups == null ? List.of() : List.of(groups);
        }
        SearchRequest request = new SearchRequest(
                settings.group().base(),
                SearchScope.SUB,
                filter(settings.group().filter(), dn),
                SearchRequest.NO_ATTRIBUTES);
        request.setSizeLimit(MAX_GROUPS);
        List<String> groups = new ArrayList<>();
        for (SearchResultEntry group : connection.search(request).getSearchEntries()) {
            groups.add(group.getDN());
        }
        return groups;
    }

    /** Escapes the value, so that it cannot change the filter. */
    private static Filter filter(String template, String value) throws LDAPException {
        return Filter.create(template.replace(LdapSettings.PLACEHOLDER, Filter.encodeValue(value)));
    }

    private static String normalize(String dn) {
        try {
            return DN.normalize(dn);
        } catch (LDAPException _) {
            return dn;
        }
    }

    private static LdapSignInException wrongPassword() {
        return new LdapSignInException(Reason.WRONG_PASSWORD, "The name or the password is wrong");
    }
}
