package dev.anvil.console.iam;

import dev.anvil.client.AllowPolicyBuilder;
import dev.anvil.client.ShellArgumentQuoter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Checks policies that are not saved yet, and simulates requests of identities. */
@Controller
final class PolicyCheckController {

    /** Finds mistakes while a person writes a policy. */
    @PostMapping("/access/check")
    String check(@RequestParam String document, @RequestParam(defaultValue = "false") boolean trust, Model model) {
        model.addAttribute("written", !document.isBlank());
        model.addAttribute("mistakes", document.isBlank() ? List.of() : PolicyLinter.check(document, trust));
        return "access/policy :: mistakes";
    }

    /**
     * Shows whether an action is allowed, and why.
     *
     * @param arn the identity; empty to test the document alone
     * @param resource an ARN, or a bucket or object as {@code BUCKET/KEY}
     */
    @PostMapping("/access/simulation")
    String simulate(
            @RequestParam(defaultValue = "") String arn,
            @RequestParam(defaultValue = "") String document,
            @RequestParam String action,
            @RequestParam String resource,
            SelectedAccount account,
            Model model) {
        String target =
                resource.startsWith("arn:") || resource.equals("*") ? resource : AllowPolicyBuilder.ARN + resource;
        Map<String, String> parameters = new HashMap<>();
        String context = "";
        int slash = target.indexOf('/');
        if (action.startsWith("s3:ListBucket") && slash >= 0) {
            // The resource of a listing is the bucket, and the folder is a condition.
            String prefix = target.substring(slash + 1);
            target = target.substring(0, slash);
            parameters.put("ContextEntries.member.1.ContextKeyName", "s3:prefix");
            parameters.put("ContextEntries.member.1.ContextKeyValues.member.1", prefix);
            context = " --context-entries "
                    + ShellArgumentQuoter.of(
                            "ContextKeyName=s3:prefix,ContextKeyType=string,ContextKeyValues=" + prefix);
        }
        parameters.put("ActionNames.member.1", action);
        parameters.put("ResourceArns.member.1", target);
        boolean custom = arn.isEmpty();
        parameters.put(custom ? "PolicyInputList.member.1" : "PolicySourceArn", custom ? document : arn);
        model.addAttribute(
                "answer",
                PolicySimulationResult.of(
                        account.iam().call(custom ? "SimulateCustomPolicy" : "SimulatePrincipalPolicy", parameters)));
        model.addAttribute(
                "command",
                (custom
                                ? "aws iam simulate-custom-policy --policy-input-list file://policy.json"
                                : "aws iam simulate-principal-policy --policy-source-arn "
                                        + ShellArgumentQuoter.of(arn))
                        + " --action-names " + ShellArgumentQuoter.of(action) + " --resource-arns "
                        + ShellArgumentQuoter.of(target) + context);
        return "access/simulation :: answer";
    }
}
