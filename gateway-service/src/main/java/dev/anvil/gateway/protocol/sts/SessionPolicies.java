package dev.anvil.gateway.protocol.sts;

import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The policies with which a request limits its session: an inline policy, and managed policies by their ARNs. */
record SessionPolicies(Optional<String> inline, List<String> arns) {
    private static final int MAX_INLINE_CHARACTERS = 2_048;
    private static final int MAX_ARNS = 10;

    static SessionPolicies of(AwsQueryRequest request) {
        Optional<String> inline = request.parameter("Policy");
        if (inline.isPresent() && inline.get().length() > MAX_INLINE_CHARACTERS) {
            throw AwsQueryException.validation(
                    "The session policy has more than " + MAX_INLINE_CHARACTERS + " characters.");
        }
        return new SessionPolicies(inline, RoleSessionRequest.members(request, "PolicyArns.member.", ".arn", MAX_ARNS));
    }

    /** Returns the documents. Throws if one is invalid, or if the account does not have a managed policy. */
    List<String> documents(IdentityCatalogue catalogue, Tenant account) {
        List<String> documents = new ArrayList<>();
        inline.ifPresent(documents::add);
        for (String arn : arns) {
            documents.add(catalogue
                    .policy(account.id(), arn, "")
                    .orElseThrow(() -> AwsQueryException.validation("Policy " + arn + " does not exist.")));
        }
        for (String document : documents) {
            try {
                var _ = Policy.ofIdentity("of the session", document);
            } catch (MalformedPolicyException e) {
                throw new AwsQueryException(400, "MalformedPolicyDocument", e.explanation());
            }
        }
        return documents;
    }
}
