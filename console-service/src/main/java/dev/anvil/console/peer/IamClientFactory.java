package dev.anvil.console.peer;

import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.IamCalls;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.console.session.ConsoleSession;
import java.util.Map;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.http.SdkHttpClient;

/** IAM with the credentials of the signed-in person. It has the same address as S3. */
@Component
public final class IamClientFactory {
    private final SdkHttpClient httpClient;
    private final GatewaySettings gatewaySettings;

    IamClientFactory(SdkHttpClient httpClient, GatewaySettings gatewaySettings) {
        this.httpClient = httpClient;
        this.gatewaySettings = gatewaySettings;
    }

    public IamClient as(ConsoleSession session) {
        return new SignedIamClient(httpClient, gatewaySettings, S3ClientFactory.credentials(session));
    }

    /** Returns IAM of any tenant, for administrators of the installation. */
    public static IamClient of(AdminClient administration, String tenant) {
        return new IamClient() {
            @Override
            public XmlResponseElement call(String action, Map<String, String> parameters) {
                return IamCalls.call(administration, tenant, action, parameters);
            }

            @Override
            public String accountId() {
                return administration
                        .tenants()
                        .getTenant(GetTenantRequest.newBuilder().setName(tenant).build())
                        .getAccountId();
            }
        };
    }
}
