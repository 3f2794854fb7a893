package dev.anvil.gateway.protocol.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.ListAllowedActionsRequest;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.model.AdminRole;
import dev.anvil.model.UserId;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AllowedActionsTest {
    private static final Tenant ACME = MemoryGateway.user("acme").tenant();
    private static final String ARN = "arn:aws:iam::" + ACME.accountId() + ":user/";
    private static final String DEVELOPERS = """
        {"Statement": [
          {"Effect": "Allow", "Action": "iam:*User", "Resource": "%sdev/*"},
          {"Effect": "Deny", "Action": "iam:DeleteUser", "Resource": "*"}]}\
        """.formatted(ARN);

    private final MemoryApi api = new MemoryApi();

    @BeforeEach
    void addUser() {
        api.credentials.put(
                "EVE",
                new Credential(
                        UserId.create(),
                        "eve",
                        "EVE",
                        "secret",
                        ACME,
                        List.of(),
                        AdminRole.NONE,
                        true,
                        null,
                        List.of(),
                        new IamUser(
                                "AIDA",
                                ARN + "eve",
                                false,
                                new PrincipalPolicies(List.of(new PrincipalPolicies.Named("p", DEVELOPERS)), null),
                                List.of()),
                        null));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private List<String> allowed(String resource, List<String> scopes, String... actions) {
        Metadata headers = new Metadata();
        headers.put(BearerInterceptor.AUTHORIZATION, "Bearer " + api.tokenOf("EVE", scopes));
        return AuthServiceGrpc.newBlockingStub(api.channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .listAllowedActions(ListAllowedActionsRequest.newBuilder()
                        .addAllActions(List.of(actions))
                        .setResource(resource)
                        .build())
                .getAllowedList();
    }

    @Test
    void answersForAResourceOrAPrefix() {
        String[] actions = {"iam:GetUser", "iam:DeleteUser", "iam:CreateRole"};
        assertThat(allowed(ARN + "dev/bob", List.of(), actions)).containsExactly("iam:GetUser");
        assertThat(allowed(ARN + "bob", List.of(), actions)).isEmpty();
        assertThat(allowed("arn:aws:iam::*", List.of(), actions)).containsExactly("iam:GetUser");
        assertThat(allowed(ARN + "ops/*", List.of(), actions)).isEmpty();
    }

    @Test
    void scopesOfTheTokenRestrictTheAnswer() {
        assertThat(allowed(ARN + "dev/bob", List.of("object:read|*"), "iam:GetUser"))
                .isEmpty();
    }

    @Test
    void refusesCallsWithoutATokenAndLongLists() {
        assertThatThrownBy(() -> AuthServiceGrpc.newBlockingStub(api.channel)
                        .listAllowedActions(ListAllowedActionsRequest.getDefaultInstance()))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("UNAUTHENTICATED");
        String[] many = Collections.nCopies(201, "iam:GetUser").toArray(String[]::new);
        assertThatThrownBy(() -> allowed("*", List.of(), many)).hasMessageContaining("at most 200");
    }
}
