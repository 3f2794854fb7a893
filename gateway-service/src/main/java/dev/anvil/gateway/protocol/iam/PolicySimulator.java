package dev.anvil.gateway.protocol.iam;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.protocol.s3.OperationPermission;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.security.auth.AuthorizationRequest;
import dev.anvil.gateway.security.auth.AuthorizationResult;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.ObjectLookupState;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.policy.PolicyRequest;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Simulates the decision of the {@link Authorizer} about an action, without executing it. Objects are not looked up, so
 * their tags and access control lists are ignored.
 */
@Component
public final class PolicySimulator {
    /** The permissions that S3 needs, by the action in lower case. */
    private static final Map<String, RequiredPermission> S3_REQUIREMENTS = new HashMap<>();

    static {
        for (S3Operation operation : S3Operation.values()) {
            OperationPermission permission = operation.permission();
            permission.action().ifPresent(action -> {
                add(permission.requirement(action, false));
                add(permission.requirement(action, true));
            });
        }
        add(RequiredPermission.of(ShortAction.OBJECT_BYPASS_GOVERNANCE));
        add(RequiredPermission.of(ShortAction.OBJECT_REPLICATE));
        HistoryPermission.ACTIONS.forEach(PolicySimulator::add);
    }

    private static void add(RequiredPermission requirement) {
        S3_REQUIREMENTS.putIfAbsent(requirement.policyAction().toLowerCase(Locale.ROOT), requirement);
    }

    /**
     * An action to simulate.
     *
     * @param action the action in policies, such as {@code s3:GetObject}
     * @param resource the ARN of the resource
     * @param context the values of condition keys, in addition to those of the caller and the current time
     */
    public record SimulationRequest(
            Caller.User caller, String action, String resource, Map<String, List<String>> context) {
        public SimulationRequest {
            context = Map.copyOf(context);
        }
    }

    /**
     * The simulated decision.
     *
     * @param withinLimits whether the permissions boundary allows the action
     * @param missing the condition keys in policies that have no value
     */
    public record SimulationResult(
            SimulationRequest request, AuthorizationResult authorization, boolean withinLimits, Set<String> missing) {
        public SimulationResult {
            missing = Set.copyOf(missing);
        }
    }

    private final Authorizer authorizer;
    private final BucketLookup buckets;
    private final InstantSource clock;

    public PolicySimulator(Authorizer authorizer, BucketLookup buckets, InstantSource clock) {
        this.authorizer = authorizer;
        this.buckets = buckets;
        this.clock = clock;
    }

    /** Returns the bucket to which an ARN refers, if it exists. */
    public Optional<Bucket> bucketOf(String resource) {
        return bucketName(resource).flatMap(buckets::find);
    }

    static Optional<BucketName> bucketName(String resource) {
        if (!resource.startsWith(Resource.ARN)) {
            return Optional.empty();
        }
        int slash = resource.indexOf('/');
        String name = resource.substring(Resource.ARN.length(), slash < 0 ? resource.length() : slash);
        return BucketName.isValid(name) ? Optional.of(new BucketName(name)) : Optional.empty();
    }

    /**
     * Simulates an action.
     *
     * @param bucket the bucket whose policy and access control list apply, or null for none
     * @throws IllegalArgumentException if the resource is not a valid object of this bucket
     */
    public SimulationResult simulate(SimulationRequest request, @Nullable Bucket bucket) {
        SimulatedConditionKeys conditionKeys =
                new SimulatedConditionKeys(request.caller(), request.context(), clock.instant());
        AuthorizationResult result = evaluate(request, bucket, conditionKeys);
        boolean withinLimits = request.caller()
                .permissions()
                .limitsAllow(new PolicyRequest(
                        request.caller().principal(), request.action(), request.resource(), conditionKeys));
        return new SimulationResult(request, result, withinLimits, conditionKeys.missing());
    }

    private AuthorizationResult evaluate(
            SimulationRequest request, @Nullable Bucket bucket, SimulatedConditionKeys conditionKeys) {
        RequiredPermission requirement = S3_REQUIREMENTS.get(request.action().toLowerCase(Locale.ROOT));
        if (bucket == null || requirement == null) {
            return Authorizer.explain(request.caller(), request.action(), request.resource(), conditionKeys);
        }
        int slash = request.resource().indexOf('/');
        Resource resource = slash < 0
                ? new Resource.OfBucket(bucket)
                : new Resource.OfObject(bucket, new ObjectKey(request.resource().substring(slash + 1)));
        return authorizer.explain(new AuthorizationRequest(
                request.caller(), requirement, resource, conditionKeys, ObjectLookupState.ABSENT));
    }
}
