package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.CreateIdentityProviderRequest;
import dev.anvil.admin.v1.DeleteIdentityProviderRequest;
import dev.anvil.admin.v1.IamAdminGrpc;
import dev.anvil.admin.v1.IamAdminGrpc.IamAdminBlockingStub;
import dev.anvil.admin.v1.IdentityProvider;
import dev.anvil.admin.v1.ListIdentityProvidersRequest;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Action;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.grpc.MemoryApi;
import dev.anvil.model.AdminRole;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdentityProviderAdministrationTest {
    private static final String ISSUER = "https://login.example.com/acme";
    private static final String ARN = "arn:aws:iam::123456789012:oidc-provider/login.example.com/acme";

    private final MemoryApi api = new MemoryApi();
    private IamAdminBlockingStub admin;

    @BeforeEach
    void signIn() {
        api.credentials.put("ADMIN", MemoryGateway.credential("default", "ADMIN", AdminRole.SUPER_ADMIN));
        admin = IamAdminGrpc.newBlockingStub(api.channelOf("ADMIN"));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void providersOfTenantsAreThoseOfIam() {
        String created = admin.createIdentityProvider(CreateIdentityProviderRequest.newBuilder()
                        .setTenant("acme")
                        .setIssuer(ISSUER)
                        .addClientIds("web")
                        .addClientIds("cli")
                        .build())
                .getArn();
        assertThat(created).isEqualTo(ARN);
        var _ = admin.deleteIdentityProvider(DeleteIdentityProviderRequest.newBuilder()
                .setTenant("acme")
                .setIssuer(ISSUER)
                .build());
        String author = "default/default-app (ADMIN)";
        assertThat(api.identities.actions)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("userId")
                .containsExactly(
                        new Action(
                                MemoryApi.TENANT,
                                "CreateOpenIDConnectProvider",
                                Map.of(
                                        "Url", ISSUER,
                                        "ClientIDList.member.1", "web",
                                        "ClientIDList.member.2", "cli"),
                                "",
                                author),
                        new Action(
                                MemoryApi.TENANT,
                                "DeleteOpenIDConnectProvider",
                                Map.of("OpenIDConnectProviderArn", ARN),
                                "",
                                author));
        assertThat(admin.listIdentityProviders(ListIdentityProvidersRequest.newBuilder()
                                .setTenant("acme")
                                .build())
                        .getProvidersList())
                .extracting(IdentityProvider::getName)
                .containsExactly("first");
    }
}
