package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.TestPolicyResponse;
import dev.anvil.admin.v1.User;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.iam.PolicySimulator;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyExplainerTest {
    private static final User WEB =
            User.newBuilder().setName("web").setClientId("KEY").build();

    private final Credential credential = MemoryGateway.credential(
            "acme",
            "KEY",
            AdminRole.NONE,
            new ShortPolicy("object:read", "photos/*"),
            new ShortPolicy("object:list", "photos/2026/*"),
            new ShortPolicy("policy:grant", "photos/*"));
    private final PolicyExplainer explainer = new PolicyExplainer(
            id -> Optional.of(credential).filter(known -> known.clientId().equals(id)),
            MemoryGateway.accessKeys(_ -> Optional.empty()),
            new PolicySimulator(new Authorizer(), _ -> Optional.empty(), InstantSource.system()));

    @ParameterizedTest
    @CsvSource({
        "object:read,        photos/cat,              true,  of policy object-read-photos-",
        "s3:GetObject,       arn:aws:s3:::photos/cat, true,  of policy object-read-photos-",
        "object:list,        photos/2026/may,         true,  of policy object-list-photos-",
        "object:list,        photos/2025,             false, no policy allows it",
        "policy:grant,       photos/cat,              true,  of policy policy-grant-photos-",
        "object:write,       photos/cat,              false, no policy allows it",
        "iam:CreateUser,     *,                       false, no policy allows it",
    })
    void namesTheDecidingPolicy(String action, String resource, boolean allowed, String reason) {
        TestPolicyResponse response = explainer.test(WEB, policy(action, resource));
        assertThat(response.getAllowed()).isEqualTo(allowed);
        assertThat(response.getReason()).contains(reason);
    }

    @Test
    void disabledUsersAreDenied() {
        User disabled = WEB.toBuilder().setClientId("OTHER").build();
        TestPolicyResponse response = explainer.test(disabled, policy("object:read", "photos/cat"));
        assertThat(response.getAllowed()).isFalse();
        assertThat(response.getReason()).contains("disabled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "object:*", "s3:*", "read"})
    void refusesPatternsOfActions(String action) {
        assertThatThrownBy(() -> explainer.test(WEB, policy(action, "photos/cat")))
                .isInstanceOf(ServiceFailure.class)
                .hasMessageContaining("is not a single action");
    }

    private static Policy policy(String action, String resource) {
        return Policy.newBuilder().setAction(action).setResource(resource).build();
    }
}
