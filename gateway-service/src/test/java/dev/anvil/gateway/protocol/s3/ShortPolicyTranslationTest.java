package dev.anvil.gateway.protocol.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.ShortPolicy;
import dev.anvil.policy.ConditionContext;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.policy.PolicyDecision;
import dev.anvil.policy.PolicyRequest;
import dev.anvil.policy.RequestPrincipal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShortPolicyTranslationTest {
    @ParameterizedTest
    @EnumSource(ShortAction.class)
    void shortActionStandsForTheActionsOfItsOperations(ShortAction action) {
        List<RequiredPermission> all = new ArrayList<>(HistoryPermission.ACTIONS);
        all.add(RequiredPermission.of(action));
        all.addAll(AdditionalPermissions.ofReplicas());
        for (S3Operation operation : S3Operation.values()) {
            operation.permission().action().ifPresent(needed -> {
                all.add(operation.permission().requirement(needed, false));
                all.add(operation.permission().requirement(needed, true));
            });
        }

        assertThat(new ShortPolicy(action.policyName(), "*").iamActions())
                .as("the table in ShortActionMapping")
                .hasSameElementsAs(all.stream()
                        .filter(permission -> permission.action() == action)
                        .map(RequiredPermission::policyAction)
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a?c", "a*c", "${aws:username}", "$${*}", "$*", "a\"c\\", "a\nc"})
    void charactersOfThePolicyLanguageAreLiteral(String folder) throws MalformedPolicyException {
        ShortPolicy shortForm = new ShortPolicy("object:*", "photos/" + folder + "/*");
        Policy policy = Policy.ofIdentity(shortForm.name(), shortForm.document());

        assertThat(shortForm.name()).matches("[A-Za-z0-9-]{1,128}");
        assertThat(allows(policy, "s3:GetObject", "photos/" + folder + "/cat", ""))
                .isTrue();
        assertThat(allows(policy, "s3:ListBucket", "photos", folder + "/2026/")).isTrue();
        assertThat(allows(policy, "s3:GetObject", "photos/abc/cat", "")).isFalse();
        assertThat(allows(policy, "s3:ListBucket", "photos", "abc/")).isFalse();
    }

    @Test
    void literalAsteriskDoesNotCoverAWildcard() throws MalformedPolicyException {
        String wildcard = new ShortPolicy("object:read", "photos/*").document();
        Policy literal = Policy.ofIdentity("literal", wildcard.replace("photos/*", "photos/${*}"));
        Policy all = Policy.ofIdentity("all", wildcard);

        assertThat(EffectivePermissions.of(List.of(literal)).covers(all)).isFalse();
        assertThat(EffectivePermissions.of(List.of(all)).covers(literal)).isTrue();
    }

    private static boolean allows(Policy policy, String action, String resource, String prefix) {
        ConditionContext keys = key -> List.of(key.equals("s3:prefix") ? prefix : "abc");
        return policy.decide(new PolicyRequest(RequestPrincipal.ANONYMOUS, action, "arn:aws:s3:::" + resource, keys))
                != PolicyDecision.NO_MATCH;
    }
}
