package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.security.identityprovider.AccountOidcProvider;
import dev.anvil.gateway.security.identityprovider.AccountOidcProviderSource;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc.IdentityCatalogueBlockingStub;
import dev.anvil.metadata.v1.LookUpIdentityProviderRequest;
import io.grpc.Channel;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Looks up OpenID Connect providers through the metadata service. */
@Component
final class GrpcAccountOidcProviderSource implements AccountOidcProviderSource {
    private final IdentityCatalogueBlockingStub stub;

    GrpcAccountOidcProviderSource(Channel channel) {
        this.stub = IdentityCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Optional<AccountOidcProvider> find(String arn) {
        LookUpIdentityProviderRequest request =
                LookUpIdentityProviderRequest.newBuilder().setArn(arn).build();
        return CatalogueCallExecutor.find(() -> stub.lookUpIdentityProvider(request))
                .map(found -> new AccountOidcProvider(found.getArn(), found.getUrl(), found.getClientIdsList()));
    }
}
