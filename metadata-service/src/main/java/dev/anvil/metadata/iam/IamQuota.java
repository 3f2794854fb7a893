package dev.anvil.metadata.iam;

import dev.anvil.model.IamErrorCode;

/** The limits of an account, with the names under which GetAccountSummary reports them. The numbers are AWS's. */
enum IamQuota {
    USERS("UsersQuota", 5_000),
    GROUPS("GroupsQuota", 300),
    ROLES("RolesQuota", 1_000),
    INSTANCE_PROFILES("InstanceProfilesQuota", 1_000),
    POLICIES("PoliciesQuota", 1_500),
    PROVIDERS("ProvidersQuota", 100),
    ACCESS_KEYS_PER_USER("AccessKeysPerUserQuota", 2),
    GROUPS_PER_USER("GroupsPerUserQuota", 10),
    VERSIONS_PER_POLICY("VersionsPerPolicyQuota", 5),
    POLICIES_PER_USER("AttachedPoliciesPerUserQuota", 10),
    POLICIES_PER_GROUP("AttachedPoliciesPerGroupQuota", 10),
    POLICIES_PER_ROLE("AttachedPoliciesPerRoleQuota", 10),
    POLICY_SIZE("PolicySizeQuota", 6_144),
    /** The inline policies of an identity together, in characters. AWS allows fewer for users and groups. */
    INLINE_POLICIES_SIZE("RolePolicySizeQuota", 10_240),
    TRUST_POLICY_SIZE("AssumeRolePolicySizeQuota", 4_096);

    private final String summaryName;
    private final int limit;

    IamQuota(String summaryName, int limit) {
        this.summaryName = summaryName;
        this.limit = limit;
    }

    String summaryName() {
        return summaryName;
    }

    int limit() {
        return limit;
    }

    /** Fails if {@code amount} is more than the limit. */
    void require(long amount, String what) {
        if (amount > limit) {
            throw new IamFailure(IamErrorCode.LIMIT_EXCEEDED, "Cannot exceed quota for " + what + ": " + limit);
        }
    }
}
