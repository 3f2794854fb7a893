package dev.anvil.gateway.protocol.sts;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.identityprovider.SignInMethods;
import dev.anvil.gateway.security.identityprovider.SignInProviderSettings;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Lists the ways to sign in, for {@code anvil login} and the console. AWS has no such API. */
@Component
final class SignInOptionsApi implements AwsQueryApi {
    private static final String LIST = "ListSignInProviders";

    private final SignInMethods methods;
    private final LocalAddressFilter addresses;

    SignInOptionsApi(SignInMethods methods, LocalAddressFilter addresses) {
        this.methods = methods;
        this.addresses = addresses;
    }

    @Override
    public String service() {
        return "anvil-sign-in";
    }

    @Override
    public String namespace() {
        return "urn:anvil:sign-in";
    }

    @Override
    public Set<String> actions() {
        return Set.of(LIST);
    }

    @Override
    public Set<String> unsignedActions() {
        return actions();
    }

    @Override
    public Consumer<XmlWriter> execute(AwsQueryRequest request) {
        List<SignInProviderSettings> providers = methods.offered(addresses);
        boolean ldap = methods.directory().settings().isEnabled();
        return xml -> {
            xml.element("Ldap", String.valueOf(ldap)).open("Providers");
            for (SignInProviderSettings provider : providers) {
                xml.open("member")
                        .element("Name", provider.name())
                        .element("Issuer", provider.issuer())
                        .element("ClientId", provider.client())
                        .element("Scopes", provider.scopes())
                        .close();
            }
            xml.close();
        };
    }
}
