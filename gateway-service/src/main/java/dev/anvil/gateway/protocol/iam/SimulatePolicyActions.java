package dev.anvil.gateway.protocol.iam;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Identity;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Kind;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.protocol.iam.PolicySimulator.SimulationRequest;
import dev.anvil.gateway.protocol.iam.PolicySimulator.SimulationResult;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.UserId;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.policy.RequestPrincipal;
import dev.anvil.s3.xml.XmlWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The actions SimulatePrincipalPolicy and SimulateCustomPolicy, which explain decisions. In contrast to AWS,
 * SimulatePrincipalPolicy includes the policies of the account's buckets, because they also apply to requests.
 */
@Component
final class SimulatePolicyActions {
    static final Set<String> ACTIONS = Set.of("SimulatePrincipalPolicy", "SimulateCustomPolicy");

    /** Each result evaluates all policies, so a page has few of them. */
    private static final int MAX_PAGE = 100;

    private static final int MAX_RESOURCE_CHARACTERS = 2_048;

    private static final String CONTEXT = "ContextEntries.member.";
    private static final Pattern ARN = Pattern.compile("arn:aws:iam::\\d{12}:(user|group|role)/(?:.*/)?([^/]+)");
    private static final Pattern ACTION = Pattern.compile("[A-Za-z0-9-]+:[A-Za-z0-9]+");

    private final IdentityCatalogue catalogue;
    private final AccessKeyResolver keys;
    private final PolicySimulator simulator;

    /** @param kind the kind of the simulated identity, or null if the request contains all policies */
    private record Source(@Nullable Kind kind, Caller.User caller) {}

    SimulatePolicyActions(IdentityCatalogue catalogue, AccessKeyResolver keys, PolicySimulator simulator) {
        this.catalogue = catalogue;
        this.keys = keys;
        this.simulator = simulator;
    }

    Consumer<XmlWriter> execute(Caller.User caller, AwsQueryRequest request) {
        List<String> actions = actions(request);
        List<String> resources = request.members("ResourceArns");
        if (resources.isEmpty()) {
            resources = List.of("*");
        }
        Source source = source(caller, request);
        Map<String, List<String>> context = context(request);
        int total = actions.size() * resources.size();
        int from = number(request, "Marker", 0, 0, total);
        int to = Math.min(total, from + Math.min(MAX_PAGE, number(request, "MaxItems", MAX_PAGE, 1, 1_000)));
        List<SimulationResult> results = new ArrayList<>();
        for (int i = from; i < to; i++) {
            String resource = resources.get(i % resources.size());
            if (resource.length() > MAX_RESOURCE_CHARACTERS) {
                throw invalid("A resource has more than " + MAX_RESOURCE_CHARACTERS + " characters");
            }
            SimulationRequest simulation =
                    new SimulationRequest(source.caller(), actions.get(i / resources.size()), resource, context);
            results.add(simulate(simulation, bucket(source, request, resource)));
        }
        return new SimulationResults(results, source.kind(), to < total ? Integer.toString(to) : null)::write;
    }

    private static List<String> actions(AwsQueryRequest request) {
        List<String> actions = request.members("ActionNames");
        if (actions.isEmpty()) {
            throw AwsQueryException.validation("The parameter ActionNames is missing.");
        }
        for (String action : actions) {
            if (!ACTION.matcher(action).matches()) {
                throw invalid("Invalid Action '" + action + "': write SERVICE:ACTION without wildcards");
            }
        }
        return actions;
    }

    private SimulationResult simulate(SimulationRequest request, @Nullable Bucket bucket) {
        try {
            return simulator.simulate(request, bucket);
        } catch (IllegalArgumentException e) {
            throw invalid("Invalid resource '" + request.resource() + "': " + e.getMessage());
        }
    }

    private static Map<String, List<String>> context(AwsQueryRequest request) {
        Map<String, List<String>> context = new HashMap<>();
        for (int i = 1; request.parameter(CONTEXT + i + ".ContextKeyName").isPresent(); i++) {
            context.put(
                    request.required(CONTEXT + i + ".ContextKeyName"),
                    request.members(CONTEXT + i + ".ContextKeyValues"));
        }
        return context;
    }

    private static int number(AwsQueryRequest request, String parameter, int defaultValue, int min, int max) {
        try {
            int number = request.parameter(parameter).map(Integer::parseInt).orElse(defaultValue);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            throw AwsQueryException.validation("The parameter " + parameter + " is not a number.");
        }
        throw AwsQueryException.validation("The parameter " + parameter + " must be from " + min + " to " + max + ".");
    }

    private Source source(Caller.User caller, AwsQueryRequest request) {
        List<Policy> identityPolicies = new ArrayList<>(policies(request, "PolicyInputList"));
        List<Policy> limits = policies(request, "PermissionsBoundaryPolicyInputList");
        if (request.action().equals("SimulateCustomPolicy")) {
            if (identityPolicies.isEmpty()) {
                throw AwsQueryException.validation("The parameter PolicyInputList is missing.");
            }
            EffectivePermissions permissions = permissions(identityPolicies, limits);
            return new Source(null, simulatedCaller(caller, callerArn(caller, request, ""), permissions, List.of()));
        }
        String arn = request.required("PolicySourceArn");
        Matcher parts = ARN.matcher(arn);
        if (!parts.matches()) {
            throw invalid("Invalid Entity Arn: " + arn + " is not the ARN of a user, group or role");
        }
        Kind kind = Kind.valueOf(parts.group(1).toUpperCase(Locale.ROOT));
        Identity identity = catalogue
                .find(caller.tenant().id(), kind, parts.group(2))
                .filter(found -> found.arn().equals(arn))
                .orElseThrow(() -> new AwsQueryException(404, "NoSuchEntity", arn + " does not exist."));
        EffectivePermissions identityPermissions = keys.permissions(identity.policies());
        identityPolicies.add(identityPermissions.identityPolicy());
        EffectivePermissions permissions =
                permissions(identityPolicies, limits.isEmpty() ? identityPermissions.limits() : limits);
        String callerArn = callerArn(caller, request, kind == Kind.GROUP ? "" : arn);
        return new Source(kind, simulatedCaller(caller, callerArn, permissions, identity.tags()));
    }

    /** Returns the ARN that policies of buckets compare with their principals. */
    private static String callerArn(Caller.User caller, AwsQueryRequest request, String defaultArn) {
        String arn = request.parameter("CallerArn").orElse(defaultArn);
        if (!arn.isEmpty() && !arn.startsWith("arn:aws:iam::" + caller.tenant().accountId() + ":")) {
            throw invalid("Invalid CallerArn: " + arn + " does not belong to the account");
        }
        return arn;
    }

    private static EffectivePermissions permissions(List<Policy> identityPolicies, List<Policy> limits) {
        EffectivePermissions permissions = EffectivePermissions.of(identityPolicies);
        return limits.isEmpty() ? permissions : permissions.limitedBy(limits);
    }

    private static List<Policy> policies(AwsQueryRequest request, String parameter) {
        List<Policy> policies = new ArrayList<>();
        for (String document : request.members(parameter)) {
            String name = parameter + "." + (policies.size() + 1);
            try {
                policies.add(Policy.ofIdentity(name, document));
            } catch (MalformedPolicyException e) {
                throw invalid("Invalid policy " + name + ": " + e.getMessage());
            }
        }
        return policies;
    }

    /** Returns a simulated user, or session of a role, in the account of the caller. */
    private static Caller.User simulatedCaller(
            Caller.User caller, String arn, EffectivePermissions permissions, List<Tag> tags) {
        String name = arn.substring(arn.lastIndexOf('/') + 1);
        Set<String> account = caller.principal().accountNames();
        return new Caller.User(
                UserId.create(),
                name,
                caller.tenant(),
                "",
                arn,
                "",
                false,
                permissions,
                arn.contains(":role/")
                        ? RequestPrincipal.session(account, name, "simulation")
                        : RequestPrincipal.user(account, name),
                tags,
                null,
                null);
    }

    /** Returns a bucket with the policy in the request, or else the existing bucket of the account. */
    private @Nullable Bucket bucket(Source source, AwsQueryRequest request, String resource) {
        Tenant account = source.caller().tenant();
        Optional<String> policy = request.parameter("ResourcePolicy");
        Optional<BucketName> name = PolicySimulator.bucketName(resource);
        if (policy.isEmpty() || name.isEmpty()) {
            return source.kind() == null
                    ? null
                    : simulator
                            .bucketOf(resource)
                            .filter(bucket -> bucket.isOwnedBy(account.id()))
                            .orElse(null);
        }
        try {
            Policy _ = Policy.ofBucket(policy.get(), name.get().value());
        } catch (MalformedPolicyException e) {
            throw invalid("Invalid ResourcePolicy: " + e.getMessage());
        }
        return new Bucket(
                BucketId.create(),
                name.get(),
                account.id(),
                account.canonicalId(),
                account.displayName(),
                request.origin().region(),
                request.received(),
                Map.of(BucketSetting.POLICY.documentName(), policy.get()));
    }

    private static AwsQueryException invalid(String message) {
        return new AwsQueryException(400, "InvalidInput", message);
    }
}
