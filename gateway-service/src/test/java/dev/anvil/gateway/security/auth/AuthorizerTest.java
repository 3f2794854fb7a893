package dev.anvil.gateway.security.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RegionName;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.policy.ConditionContext;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorizerTest {
    private static final TenantId OURS = TenantId.create();
    private static final Bucket BUCKET = bucket("photos", OURS);
    private final Authorizer authorizer = new Authorizer();

    @ParameterizedTest
    @CsvSource({
        "object:read|photos/*, true",
        "object:*|photos/*, true",
        "*|*, true",
        "object:read|photos/2026/*, true",
        "object:read|photos/2026/a.jpg, true",
        "object:read|*, true",
        "object:write|photos/*, false",
        "bucket:*|photos/*, false",
        "object:read|photos, false",
        "object:read|photo/*, false",
        "object:read|photos/2025/*, false",
        "object:read|photos/2026/a.jp, false",
        "object|photos/*, false",
    })
    void policyAllowsAnObject(String policy, boolean allowed) {
        Resource object = new Resource.OfObject(BUCKET, new ObjectKey("2026/a.jpg"));
        assertThat(allows(user(OURS, policy), ShortAction.OBJECT_READ, object)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({
        "object:list|photos, '', true",
        "object:list|photos/*, '', true",
        "object:list|photos/2026/*, 2026/, true",
        "object:list|photos/2026/*, 2026/05, true",
        "object:list|photos/2026/*, 20, false",
        "object:list|photos/2026/*, '', false",
    })
    void policyAllowsListingAPrefix(String policy, String prefix, boolean allowed) {
        assertThat(allows(user(OURS, policy), ShortAction.OBJECT_LIST, new Resource.OfPrefix(BUCKET, prefix)))
                .isEqualTo(allowed);
    }

    @Test
    void deniesWithoutAPolicy() {
        assertThat(allows(user(OURS), ShortAction.BUCKET_LIST, new Resource.Account()))
                .isFalse();
        assertThat(allows(new Caller.Anonymous(), ShortAction.OBJECT_READ, new Resource.OfBucket(BUCKET)))
                .isFalse();
    }

    @Test
    void policiesOfUsersDoNotApplyToOtherTenants() {
        Caller.User otherTenant = user(TenantId.create(), "*|*");
        for (ShortAction action : ShortAction.values()) {
            assertThat(allows(otherTenant, action, new Resource.OfBucket(BUCKET)))
                    .isFalse();
            assertThat(allows(otherTenant, action, new Resource.OfPrefix(BUCKET, "")))
                    .isFalse();
            assertThat(allows(otherTenant, action, new Resource.OfObject(BUCKET, new ObjectKey("k"))))
                    .isFalse();
            assertThat(allows(otherTenant, action, new Resource.OfSomeKey(BUCKET)))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "object:delete|photos/2026/*, true",
        "object:*|photos/*, true",
        "*|*, true",
        "object:*|phot*, true",
        "object:read|photos/*, false",
        "object:delete|videos/*, false",
        "object:delete|photos, false",
    })
    void someKeyCouldBeAllowed(String policy, boolean allowed) {
        assertThat(allows(user(OURS, policy), ShortAction.OBJECT_DELETE, new Resource.OfSomeKey(BUCKET)))
                .isEqualTo(allowed);
    }

    private static Caller.User user(TenantId tenant, String... policies) {
        return MemoryGateway.accessKeys(_ -> Optional.empty())
                .ownerOf(new Credential(
                        UserId.create(),
                        "app",
                        "KEY",
                        "secret",
                        new Tenant(
                                tenant, "tenant", "Tenant", "tenant@example.org", canonicalId(tenant), "123456789012"),
                        Arrays.stream(policies).map(AuthorizerTest::grant).toList(),
                        AdminRole.NONE,
                        true,
                        null,
                        List.of(),
                        new IamUser(
                                "AIDA",
                                "arn:aws:iam::123456789012:user/app",
                                false,
                                PrincipalPolicies.of(Arrays.stream(policies)
                                        .map(AuthorizerTest::grant)
                                        .toList()),
                                List.of()),
                        null));
    }

    private static String canonicalId(TenantId tenant) {
        return tenant.toString().replace("-", "").repeat(2);
    }

    private static ShortPolicy grant(String policy) {
        int bar = policy.indexOf('|');
        return new ShortPolicy(policy.substring(0, bar), policy.substring(bar + 1));
    }

    private static Bucket bucket(String name, TenantId tenant) {
        return new Bucket(
                BucketId.create(),
                new BucketName(name),
                tenant,
                canonicalId(tenant),
                "tenant",
                new RegionName("eu"),
                Instant.EPOCH,
                Map.of());
    }

    private boolean allows(Caller caller, ShortAction action, Resource resource) {
        return authorizer.allows(caller, RequiredPermission.of(action), resource, ConditionContext.NONE);
    }
}
