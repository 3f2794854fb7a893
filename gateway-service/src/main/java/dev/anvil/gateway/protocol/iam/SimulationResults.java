package dev.anvil.gateway.protocol.iam;

import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Kind;
import dev.anvil.gateway.protocol.iam.PolicySimulator.SimulationResult;
import dev.anvil.gateway.security.auth.AuthorizationDecision;
import dev.anvil.policy.DecisionReason;
import dev.anvil.policy.PolicyKind;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A page of simulated decisions, as AWS writes them.
 *
 * @param kind the kind of the simulated identity, or null if the request contained all policies
 * @param marker where the next page begins, or null if this is the last one
 */
record SimulationResults(
        List<SimulationResult> results,
        @Nullable Kind kind,
        @Nullable String marker) {
    SimulationResults {
        results = List.copyOf(results);
    }

    void write(XmlWriter xml) {
        xml.element("IsTruncated", marker != null).optional("Marker", marker).open("EvaluationResults");
        for (SimulationResult result : results) {
            xml.open("member");
            write(xml, result);
            xml.close();
        }
        xml.close();
    }

    private void write(XmlWriter xml, SimulationResult result) {
        xml.element("EvalActionName", result.request().action())
                .element("EvalResourceName", result.request().resource())
                .element("EvalDecision", decisionName(result))
                .open("MatchedStatements");
        DecisionReason reason = result.authorization().reason();
        if (reason.isStatement()) {
            xml.open("member")
                    .element("SourcePolicyId", reason.policy())
                    .element("SourcePolicyType", policyType(reason))
                    .close();
        }
        xml.close().open("MissingContextValues");
        result.missing().stream().sorted().forEach(key -> xml.element("member", key));
        xml.close();
        if (!result.request().caller().permissions().limits().isEmpty()) {
            xml.open("PermissionsBoundaryDecisionDetail")
                    .element("AllowedByPermissionsBoundary", result.withinLimits())
                    .close();
        }
    }

    private static String decisionName(SimulationResult result) {
        if (result.authorization().decision() == AuthorizationDecision.ALLOWED) {
            return "allowed";
        }
        return result.authorization().isExplicitDenial() ? "explicitDeny" : "implicitDeny";
    }

    private String policyType(DecisionReason reason) {
        if (reason.kind() == PolicyKind.BUCKET) {
            return "resource";
        }
        if (reason.policy().startsWith("arn:")) {
            return reason.policy().startsWith("arn:aws:iam::aws:") ? "aws-managed" : "user-managed";
        }
        return kind == null ? "none" : kind.name().toLowerCase(Locale.ROOT);
    }
}
