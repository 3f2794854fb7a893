package dev.anvil.console.iam;

import dev.anvil.client.ShellArgumentQuoter;
import dev.anvil.console.limit.ReservesMemory;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The managed policies of the account. */
@Controller
final class ManagedPolicyController {
    private static final int MAX_SHOWN = 200;
    private static final String LIST = "/access/policies";

    @GetMapping(LIST)
    @ReservesMemory
    String list(SelectedAccount account, Model model) {
        model.addAttribute("may", account.may(SelectedAccount.ANY_RESOURCE));
        model.addAttribute("most", MAX_SHOWN);
        EmptyIfAccessDenied.get(() -> account.policies().list(MAX_SHOWN))
                .ifPresent(policies -> model.addAttribute("policies", policies));
        return "access/policies";
    }

    @GetMapping("/access/policy")
    String create(SelectedAccount account, Model model) {
        Set<String> may = account.may(SelectedAccount.ANY_RESOURCE);
        model.addAttribute("may", may);
        model.addAttribute(
                "page",
                new PolicyEditorModel(
                        "",
                        "Policies",
                        LIST,
                        "/access/policy",
                        "",
                        false,
                        "aws iam create-policy --policy-name NAME" + PolicyEditorModel.FILE,
                        may.contains("iam:CreatePolicy"),
                        false));
        return "access/policy";
    }

    @GetMapping(path = "/access/policy", params = "arn")
    String edit(@RequestParam String arn, SelectedAccount account, Model model) {
        ManagedPolicyClient policies = account.policies();
        ManagedPolicyInfo policy = policies.get(arn);
        Set<String> may = account.may(arn);
        boolean own = !policy.predefined();
        model.addAttribute("may", may);
        model.addAttribute("users", policies.attachedIdentities(arn));
        model.addAttribute(
                "page",
                new PolicyEditorModel(
                        policy.name(),
                        "Policies",
                        LIST,
                        "/access/policy?arn=" + URLEncoder.encode(arn, StandardCharsets.UTF_8),
                        policies.document(policy),
                        false,
                        own
                                ? "aws iam create-policy-version --set-as-default --policy-arn "
                                        + ShellArgumentQuoter.of(arn) + PolicyEditorModel.FILE
                                : "aws iam get-policy-version --version-id v1 --policy-arn "
                                        + ShellArgumentQuoter.of(arn),
                        own && may.contains("iam:CreatePolicyVersion"),
                        own && may.contains("iam:DeletePolicy")));
        return "access/policy";
    }

    /** @param policy the name of the new policy */
    @PostMapping("/access/policy")
    String create(
            @RequestParam String policy,
            @RequestParam String document,
            SelectedAccount account,
            HttpServletResponse response) {
        account.policies().create(policy, document);
        FlashMessage.success(response, "Created the policy " + policy);
        return "redirect:" + LIST;
    }

    @PostMapping(path = "/access/policy", params = "arn")
    String save(
            @RequestParam String arn,
            @RequestParam String document,
            SelectedAccount account,
            HttpServletResponse response) {
        account.policies().update(arn, document);
        FlashMessage.success(response, "Saved the policy");
        return "redirect:" + LIST;
    }

    @PostMapping(
            path = "/access/policy",
            params = {"arn", "delete"})
    String delete(@RequestParam String arn, SelectedAccount account, HttpServletResponse response) {
        account.policies().delete(arn);
        FlashMessage.success(response, "Deleted the policy");
        return "redirect:" + LIST;
    }
}
