package dev.anvil.gateway.security.auth;

import dev.anvil.policy.ConditionContext;

/** Asks whether a caller may execute an action on a resource. */
public record AuthorizationRequest(
        Caller caller,
        RequiredPermission requirement,
        Resource resource,
        ConditionContext conditionKeys,
        ObjectLookupState object) {
    public AuthorizationRequest(
            Caller caller, RequiredPermission requirement, Resource resource, ConditionContext conditionKeys) {
        this(caller, requirement, resource, conditionKeys, ObjectLookupState.NOT_LOOKED_UP);
    }

    /** Returns the same request for another permission. */
    public AuthorizationRequest withRequirement(RequiredPermission requirement) {
        return new AuthorizationRequest(caller, requirement, resource, conditionKeys, object);
    }

    /** Returns the same request after the object was looked up. */
    public AuthorizationRequest withObject(ObjectLookupState object, ConditionContext conditionKeys) {
        return new AuthorizationRequest(caller, requirement, resource, conditionKeys, object);
    }
}
