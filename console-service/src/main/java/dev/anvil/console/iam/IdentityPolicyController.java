package dev.anvil.console.iam;

import dev.anvil.console.page.Notice;
import dev.anvil.console.peer.IamClientFactory;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The policies that belong to a single user, group or role, and the trust policies of roles. */
@Controller
final class IdentityPolicyController {
    private final IamClientFactory iam;
    private final PermittedIamActions rights;
    private final PolicySuggestions suggestions;

    IdentityPolicyController(IamClientFactory iam, PermittedIamActions rights, PolicySuggestions suggestions) {
        this.iam = iam;
        this.rights = rights;
        this.suggestions = suggestions;
    }

    private IdentityClient identities(ConsoleSession session) {
        return new IdentityClient(iam.as(session));
    }

    /** @param policy the name of the policy; empty for a new one */
    @GetMapping("/access/{kinds}/{name}/policy")
    String edit(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam(defaultValue = "") String policy,
            ConsoleSession session,
            Model model) {
        IamIdentityType kind = IamIdentityType.of(kinds);
        IdentityClient identities = identities(session);
        Set<String> may = rights.of(session, identities.get(kind, name).arn());
        boolean exists = !policy.isEmpty();
        String back = "/access/" + kinds + "/" + name;
        String query = exists ? "?policy=" + URLEncoder.encode(policy, StandardCharsets.UTF_8) : "";
        model.addAttribute("may", may);
        model.addAttribute(
                "page",
                new PolicyEditorModel(
                        policy,
                        name,
                        back,
                        back + "/policy" + query,
                        exists ? identities.policy(kind, name, policy) : "",
                        false,
                        "aws iam put-%1$s-policy --%1$s-name %2$s --policy-name %3$s"
                                        .formatted(kind.word(), name, exists ? policy : "NAME")
                                + PolicyEditorModel.FILE,
                        may.contains("iam:Put" + kind.title() + "Policy"),
                        exists && may.contains("iam:Delete" + kind.title() + "Policy")));
        suggestions.addTo(model, session);
        return "access/policy";
    }

    @PostMapping("/access/{kinds}/{name}/policy")
    String save(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam String policy,
            @RequestParam String document,
            ConsoleSession session,
            HttpServletResponse response) {
        identities(session).putPolicy(IamIdentityType.of(kinds), name, policy, document);
        Notice.success(response, "Saved the policy");
        return "redirect:/access/{kinds}/{name}";
    }

    @PostMapping(path = "/access/{kinds}/{name}/policy", params = "delete")
    String delete(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam String policy,
            ConsoleSession session,
            HttpServletResponse response) {
        identities(session).deletePolicy(IamIdentityType.of(kinds), name, policy);
        Notice.success(response, "Deleted the policy");
        return "redirect:/access/{kinds}/{name}";
    }

    @GetMapping("/access/roles/{name}/trust")
    String editTrust(@PathVariable String name, ConsoleSession session, Model model) {
        IamIdentityInfo role = identities(session).get(IamIdentityType.ROLE, name);
        Set<String> may = rights.of(session, role.arn());
        String back = "/access/roles/" + name;
        model.addAttribute("may", may);
        model.addAttribute(
                "page",
                new PolicyEditorModel(
                        "Trust policy",
                        name,
                        back,
                        back + "/trust",
                        role.trustPolicy(),
                        true,
                        "aws iam update-assume-role-policy --role-name " + name + PolicyEditorModel.FILE,
                        may.contains("iam:UpdateAssumeRolePolicy"),
                        false));
        suggestions.addTo(model, session);
        return "access/policy";
    }

    @PostMapping("/access/roles/{name}/trust")
    String saveTrust(
            @PathVariable String name,
            @RequestParam String document,
            ConsoleSession session,
            HttpServletResponse response) {
        identities(session).updateTrustPolicy(name, document);
        Notice.success(response, "Saved the trust policy");
        return "redirect:/access/roles/{name}";
    }
}
