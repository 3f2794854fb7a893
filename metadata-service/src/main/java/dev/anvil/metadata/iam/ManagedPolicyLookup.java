package dev.anvil.metadata.iam;

import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.PredefinedPolicy;
import dev.anvil.model.IamErrorCode;

/** Finds managed policies by the ARN in a request: those of the account, and the predefined ones. */
@GlobalComponent
final class ManagedPolicyLookup {
    private final ManagedPolicyRows rows;

    ManagedPolicyLookup(ManagedPolicyRows rows) {
        this.rows = rows;
    }

    ManagedPolicy require(IamCall call, String parameter) {
        String arn = call.text(parameter);
        return PredefinedPolicy.findByArn(arn)
                .map(ManagedPolicy::of)
                .or(() -> rows.findByArnAndTenantId(arn, call.tenant()))
                .orElseThrow(() -> unknown(arn));
    }

    /** Returns a policy that the account can change. */
    ManagedPolicy requireOwn(IamCall call) {
        String arn = call.text("PolicyArn");
        if (PredefinedPolicy.findByArn(arn).isPresent()) {
            throw new IamFailure(
                    IamErrorCode.ACCESS_DENIED, "The policy " + arn + " is predefined and cannot be changed.");
        }
        return rows.findByArnAndTenantId(arn, call.tenant()).orElseThrow(() -> unknown(arn));
    }

    private static IamFailure unknown(String arn) {
        return new IamFailure(IamErrorCode.NO_SUCH_ENTITY, "Policy " + arn + " does not exist or is not attachable.");
    }
}
