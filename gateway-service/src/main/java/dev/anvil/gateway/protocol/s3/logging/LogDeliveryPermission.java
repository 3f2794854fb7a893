package dev.anvil.gateway.protocol.s3.logging;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.policy.ConditionContext;
import dev.anvil.policy.Policy;
import dev.anvil.policy.PolicyDecision;
import dev.anvil.policy.PolicyRequest;
import dev.anvil.policy.RequestPrincipal;
import java.util.List;
import java.util.Locale;
import org.springframework.stereotype.Component;

/**
 * Decides whether the log of a bucket may be stored in another one. The policy of that bucket must allow it to the
 * service {@value #SERVICE}, as on AWS, unless the configuration is from a caller that could have written such a
 * policy. Otherwise, a user with permission to configure one bucket could write to all others.
 */
@Component
public final class LogDeliveryPermission {
    public static final String SERVICE = "logging.s3.amazonaws.com";

    private final S3RequestAuthorizer authorizer;
    private final TenantSource tenants;

    LogDeliveryPermission(S3RequestAuthorizer authorizer, TenantSource tenants) {
        this.authorizer = authorizer;
        this.tenants = tenants;
    }

    public boolean isGranted(Bucket source, Bucket target, BucketLoggingTarget rule) {
        Policy policy = authorizer.accessControlOf(target).policy();
        String resource = Resource.ARN + target.name() + "/" + rule.prefix();
        PolicyDecision decision = policy.decide(request(RequestPrincipal.service(SERVICE), resource, source));
        // A denial for all principals also applies to services.
        return (decision != PolicyDecision.NO_MATCH || rule.hasGrantOf(target))
                && decision != PolicyDecision.DENIED
                && policy.decide(request(RequestPrincipal.ANONYMOUS, resource, source)) != PolicyDecision.DENIED;
    }

    private PolicyRequest request(RequestPrincipal principal, String resource, Bucket source) {
        ConditionContext conditionKeys = key -> switch (key.toLowerCase(Locale.ROOT)) {
            case "aws:sourcearn" -> List.of(Resource.ARN + source.name());
            case "aws:sourceaccount" ->
                tenants.findByCanonicalId(source.ownerId())
                        .map(Tenant::accountNames)
                        .map(List::copyOf)
                        .orElse(List.of());
            case "aws:principalisawsservice", "aws:securetransport" -> List.of("true");
            case "aws:principalservicename" -> List.of(SERVICE);
            default -> List.of();
        };
        return new PolicyRequest(principal, "s3:PutObject", resource, conditionKeys);
    }
}
