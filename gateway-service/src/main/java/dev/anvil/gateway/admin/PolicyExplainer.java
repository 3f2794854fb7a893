package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.TestPolicyResponse;
import dev.anvil.admin.v1.User;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.protocol.iam.PolicySimulator;
import dev.anvil.gateway.protocol.iam.PolicySimulator.SimulationRequest;
import dev.anvil.gateway.protocol.iam.PolicySimulator.SimulationResult;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.AuthorizationDecision;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Explains to administrators whether a user may execute an action. */
@Component
final class PolicyExplainer {
    private final CredentialLookup credentials;
    private final AccessKeyResolver keys;
    private final PolicySimulator simulator;

    PolicyExplainer(CredentialLookup credentials, AccessKeyResolver keys, PolicySimulator simulator) {
        this.credentials = credentials;
        this.keys = keys;
        this.simulator = simulator;
    }

    /** @param requested an action and a resource, either in the short form or as in IAM */
    TestPolicyResponse test(User user, Policy requested) {
        return credentials
                .find(user.getClientId())
                .map(credential -> explain(question(keys.ownerOf(credential), requested)))
                .orElseGet(() -> response(
                        false, "the oldest access key of user '" + user.getName() + "' is disabled or has expired"));
    }

    private TestPolicyResponse explain(SimulationRequest request) {
        Bucket bucket = simulator.bucketOf(request.resource()).orElse(null);
        SimulationResult result = RequestArguments.read(request, requested -> simulator.simulate(requested, bucket));
        boolean allowed = result.authorization().decision() == AuthorizationDecision.ALLOWED;
        String reason = result.authorization().reason().text();
        return response(
                allowed,
                result.missing().isEmpty()
                        ? reason
                        : reason + "; the decision can depend on "
                                + String.join(
                                        ", ", result.missing().stream().sorted().toList()));
    }

    private static SimulationRequest question(Caller.User caller, Policy requested) {
        String action = requested.getAction();
        if (action.indexOf(':') < 0 || action.indexOf('*') >= 0) {
            throw ServiceFailure.invalid(
                    "'" + action + "' is not a single action: write for example object:read or s3:GetObject");
        }
        String resource = requested.getResource();
        Map<String, List<String>> context = Map.of();
        int slash = resource.indexOf('/');
        if (action.equals(ShortAction.OBJECT_LIST.policyName()) && slash >= 0) {
            context = Map.of("s3:prefix", List.of(resource.substring(slash + 1)));
            resource = resource.substring(0, slash);
        }
        String arn = resource.startsWith("arn:") ? resource : Resource.ARN + resource;
        return new SimulationRequest(caller, iamAction(action), arn, context);
    }

    private static String iamAction(String action) {
        return Arrays.stream(ShortAction.values())
                .filter(candidate -> candidate.policyName().equals(action))
                .findFirst()
                .map(candidate -> RequiredPermission.of(candidate).policyAction())
                .orElse(action);
    }

    private static TestPolicyResponse response(boolean allowed, String reason) {
        return TestPolicyResponse.newBuilder()
                .setAllowed(allowed)
                .setReason(reason)
                .build();
    }
}
