package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.CreateIdentityProviderRequest;
import dev.anvil.admin.v1.CreateIdentityProviderResponse;
import dev.anvil.admin.v1.DeleteIdentityProviderRequest;
import dev.anvil.admin.v1.DeleteIdentityProviderResponse;
import dev.anvil.admin.v1.ListIdentityProvidersRequest;
import dev.anvil.admin.v1.ListIdentityProvidersResponse;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.gateway.security.identityprovider.IdentityProviderStatus;
import dev.anvil.gateway.security.identityprovider.ProviderDiagnostics;
import dev.anvil.s3.xml.XmlReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Manages OpenID Connect providers with the actions of IAM, and reports their problems. */
@Component
final class IdentityProviderAdministration {
    private final TenantIamClient iam;
    private final ProviderDiagnostics diagnostics;
    private final AdminBackendClients backends;

    IdentityProviderAdministration(AdminBackendClients backends, TenantIamClient iam, ProviderDiagnostics diagnostics) {
        this.backends = backends;
        this.iam = iam;
        this.diagnostics = diagnostics;
    }

    ListIdentityProvidersResponse list(ListIdentityProvidersRequest request) {
        List<IdentityProviderStatus> reports = request.getTenant().isEmpty()
                ? diagnostics.checkSignInProviders()
                : diagnostics.checkAccountProviders(arns(request.getTenant()));
        ListIdentityProvidersResponse.Builder response = ListIdentityProvidersResponse.newBuilder();
        for (IdentityProviderStatus report : reports) {
            response.addProvidersBuilder()
                    .setName(report.name())
                    .setUrl(report.url())
                    .addAllClientIds(report.clientIds())
                    .addAllRoles(report.roles())
                    .addAllProblems(report.problems());
        }
        return response.build();
    }

    private List<String> arns(String tenant) {
        String xml = iam.execute(backends.tenant(tenant), "ListOpenIDConnectProviders", Map.of());
        return XmlReader.parse(xml.getBytes(StandardCharsets.UTF_8)).children("member").stream()
                .flatMap(member -> member.text("Arn").stream())
                .toList();
    }

    CreateIdentityProviderResponse create(CreateIdentityProviderRequest request) {
        Tenant account = backends.tenant(request.getTenant());
        Map<String, String> parameters = new HashMap<>();
        parameters.put("Url", request.getIssuer());
        for (int i = 0; i < request.getClientIdsCount(); i++) {
            parameters.put("ClientIDList.member." + (i + 1), request.getClientIds(i));
        }
        iam.execute(account, "CreateOpenIDConnectProvider", parameters);
        return CreateIdentityProviderResponse.newBuilder()
                .setArn(arn(account, request.getIssuer()))
                .build();
    }

    DeleteIdentityProviderResponse delete(DeleteIdentityProviderRequest request) {
        Tenant account = backends.tenant(request.getTenant());
        iam.execute(
                account,
                "DeleteOpenIDConnectProvider",
                Map.of("OpenIDConnectProviderArn", arn(account, request.getIssuer())));
        return DeleteIdentityProviderResponse.getDefaultInstance();
    }

    private static String arn(Tenant account, String issuer) {
        int scheme = issuer.indexOf("://");
        return "arn:aws:iam::" + account.getAccountId() + ":oidc-provider/"
                + (scheme < 0 ? issuer : issuer.substring(scheme + "://".length()));
    }
}
