package dev.anvil.client.signin;

import dev.anvil.client.XmlResponseElement;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;

/** The calls to a gateway that need no credentials. */
public final class StsClient implements AutoCloseable {
    private final URI gateway;
    private final SignInHttpClient web;

    public StsClient(URI gateway, SSLContext tls) {
        this.gateway = gateway;
        this.web = new SignInHttpClient(tls);
    }

    /** Returns the providers with which people can sign in. */
    public List<SignInProvider> providers() {
        List<SignInProvider> providers = new ArrayList<>();
        for (XmlResponseElement member : call("ListSignInProviders", Map.of())
                .find("ListSignInProvidersResult")
                .members("Providers")) {
            providers.add(new SignInProvider(
                    member.text("Name"), member.text("Issuer"), member.text("ClientId"), "", member.text("Scopes")));
        }
        return providers;
    }

    /** Returns whether people can sign in with the names and passwords of an LDAP directory. */
    public boolean hasLdap() {
        return call("ListSignInProviders", Map.of()).find("Ldap").text().equals("true");
    }

    /** Exchanges the name and password of a person in the LDAP directory for credentials. */
    public TemporaryCredentials assumeRoleWithLdap(String name, String password, Duration duration) {
        return credentials(call(
                "AssumeRoleWithLDAPIdentity",
                Map.of(
                        "LDAPUsername",
                        name,
                        "LDAPPassword",
                        password,
                        "DurationSeconds",
                        String.valueOf(duration.toSeconds()))));
    }

    /**
     * Exchanges a token for credentials.
     *
     * @param role the ARN of the role; if it is empty, the gateway chooses the role by the claims of the token
     */
    public TemporaryCredentials assumeRole(SignInTokens tokens, String role, Duration duration) {
        Map<String, String> form = new LinkedHashMap<>();
        if (!role.isEmpty()) {
            form.put("RoleArn", role);
        }
        form.put("RoleSessionName", tokens.personName());
        form.put("WebIdentityToken", tokens.idToken());
        form.put("DurationSeconds", String.valueOf(duration.toSeconds()));
        return credentials(call("AssumeRoleWithWebIdentity", form));
    }

    private static TemporaryCredentials credentials(XmlResponseElement result) {
        return new TemporaryCredentials(
                result.find("AccessKeyId").text(),
                result.find("SecretAccessKey").text(),
                result.find("SessionToken").text(),
                Instant.parse(result.find("Expiration").text()),
                result.find("Arn").text());
    }

    private XmlResponseElement call(String action, Map<String, String> parameters) {
        StringBuilder form = new StringBuilder("Action=" + action + "&Version=2011-06-15");
        parameters.forEach(
                (name, value) -> form.append("&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
        HttpResponse<String> response = web.post(gateway, form.toString());
        XmlResponseElement document = parse(response.body());
        if (response.statusCode() != 200) {
            throw new SignInRefusedException(
                    document.find("Code").text(), document.find("Message").text());
        }
        return document;
    }

    private XmlResponseElement parse(String body) {
        try {
            return XmlResponseElement.parse(body);
        } catch (IOException e) {
            throw new CommandFailure(gateway + " is no gateway of Anvil: its response is not XML", e);
        }
    }

    @Override
    public void close() {
        web.close();
    }
}
