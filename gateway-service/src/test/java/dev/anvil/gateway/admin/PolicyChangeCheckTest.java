package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PolicyChangeCheckTest {
    private static ApiCaller caller(AdminRole role, ShortPolicy... grants) {
        return new ApiCaller(
                MemoryGateway.credential("acme", "ID", role, grants),
                "secret",
                List.of(),
                MemoryGateway.accessKeys(_ -> Optional.empty()),
                ConditionContext.NONE);
    }

    private static PolicyRequest request(String tenant, String action, String resource) {
        return PolicyRequest.newBuilder()
                .setTenant(tenant)
                .setUser("web")
                .setPolicy(policy(action, resource))
                .build();
    }

    private static Policy policy(String action, String resource) {
        return Policy.newBuilder().setAction(action).setResource(resource).build();
    }

    private static void allowed(ApiCaller caller, PolicyRequest request) {
        assertThatCode(() -> PolicyChangeCheck.require(caller, request)).doesNotThrowAnyException();
    }

    private static void denied(ApiCaller caller, PolicyRequest request) {
        assertThatThrownBy(() -> PolicyChangeCheck.require(caller, request))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(ServiceFailure.Kind.DENIED));
    }

    @Test
    void administratorGrantsAnyPolicy() {
        allowed(caller(AdminRole.SUPER_ADMIN), request("another", "*", "*"));
        denied(caller(AdminRole.READ_ONLY_VIEWER), request("acme", "object:read", "photos/*"));
    }

    @Test
    void userGrantsOnlyPermissionsThatItHas() {
        ApiCaller caller = caller(
                AdminRole.NONE,
                new ShortPolicy("policy:grant", "photos/*"),
                new ShortPolicy("object:*", "photos/2026/*"));
        allowed(caller, request("acme", "object:read", "photos/2026/*"));
        allowed(caller, request("acme", "object:*", "photos/2026/may/*"));
        denied(caller, request("acme", "object:read", "photos/*"));
        denied(caller, request("acme", "bucket:delete", "photos/2026/*"));
        denied(caller, request("acme", "*", "photos/2026/*"));
        denied(caller, request("acme", "object:read", "other/*"));
    }

    @Test
    void boundariesAndDenialsLimitWhatUsersGrant() {
        String photos = statement("Allow", "s3:*", "arn:aws:s3:::photos/*");
        ApiCaller bounded = caller(new PrincipalPolicies(List.of(), photos), null);
        allowed(bounded, request("acme", "object:read", "photos/*"));
        denied(bounded, request("acme", "object:read", "films/*"));
        denied(bounded, request("acme", "*", "*"));
        String denial = statement("Deny", "s3:*", "arn:aws:s3:::films/*");
        ApiCaller withDenial =
                caller(new PrincipalPolicies(List.of(new PrincipalPolicies.Named("denial", denial)), null), null);
        allowed(withDenial, request("acme", "object:read", "photos/*"));
        allowed(withDenial, request("acme", "*", "photos/*"));
        denied(withDenial, request("acme", "object:read", "films/*"));
    }

    @Test
    void accessKeyWithAPolicyOfItsOwnGrantsNothing() {
        PolicyRequest request = request("acme", "object:read", "photos/*");
        allowed(caller(PrincipalPolicies.NONE, null), request);
        denied(caller(PrincipalPolicies.NONE, statement("Allow", "*", "*")), request);
    }

    /** Returns a user with all permissions, except for what these policies restrict. */
    private static ApiCaller caller(PrincipalPolicies policies, @Nullable String keyPolicy) {
        Credential user = MemoryGateway.credential("acme", "ID", AdminRole.NONE, new ShortPolicy("*", "*"));
        return new ApiCaller(
                new Credential(
                        user.user(),
                        user.userName(),
                        user.clientId(),
                        "secret",
                        user.tenant(),
                        user.grants(),
                        user.adminRole(),
                        true,
                        null,
                        List.of(),
                        new IamUser("AIDA", "arn:aws:iam::123456789012:user/app", false, policies, List.of()),
                        keyPolicy),
                "secret",
                List.of(),
                MemoryGateway.accessKeys(_ -> Optional.empty()),
                ConditionContext.NONE);
    }

    private static String statement(String effect, String action, String resource) {
        return "{\"Statement\": {\"Effect\": \"%s\", \"Action\": \"%s\", \"Resource\": \"%s\"}}"
                .formatted(effect, action, resource);
    }

    @Test
    void refusesGrantsToOtherTenants() {
        denied(caller(AdminRole.NONE, new ShortPolicy("*", "*")), request("another", "object:read", "photos/*"));
        denied(caller(AdminRole.NONE, new ShortPolicy("object:*", "*")), request("acme", "object:read", "photos/*"));
    }
}
