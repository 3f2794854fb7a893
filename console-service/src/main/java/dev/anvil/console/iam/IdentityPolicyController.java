package dev.anvil.console.iam;

import dev.anvil.client.FolderPermission;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The policies that belong to a single user, group or role, and the trust policies of roles. */
@Controller
final class IdentityPolicyController {

    /** @param policy the name of the policy; empty for a new one */
    @GetMapping("/access/{kinds}/{name}/policy")
    String edit(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam(defaultValue = "") String policy,
            SelectedAccount account,
            Model model) {
        IamIdentityType type = IamIdentityType.of(kinds);
        IdentityClient identities = account.identities();
        Set<String> may = account.may(identities.get(type, name).arn());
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
                        exists ? identities.policy(type, name, policy) : "",
                        false,
                        "aws iam put-%1$s-policy --%1$s-name %2$s --policy-name %3$s"
                                        .formatted(type.word(), name, exists ? policy : "NAME")
                                + PolicyEditorModel.FILE,
                        may.contains("iam:Put" + type.title() + "Policy"),
                        exists && may.contains("iam:Delete" + type.title() + "Policy")));
        return "access/policy";
    }

    /** @param isNew whether the person has typed the name, and so does not expect to replace a policy */
    @PostMapping("/access/{kinds}/{name}/policy")
    String save(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam String policy,
            @RequestParam String document,
            @RequestParam(defaultValue = "false") boolean isNew,
            SelectedAccount account,
            HttpServletResponse response) {
        IamIdentityType type = IamIdentityType.of(kinds);
        IdentityClient identities = account.identities();
        if (isNew
                && EmptyIfAccessDenied.get(
                                () -> identities.inlinePolicies(type, name).contains(policy))
                        .orElse(false)) {
            throw new ProblemException(
                    HttpStatus.CONFLICT, "The policy " + policy + " exists already", "Choose another name.");
        }
        identities.putPolicy(type, name, policy, document);
        FlashMessage.success(response, "Saved the policy");
        return "redirect:/access/{kinds}/{name}";
    }

    /** Adds a {@link SuggestedPolicy}. */
    @PostMapping(path = "/access/{kinds}/{name}/policy", params = "proposal")
    String allow(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam String proposal,
            @RequestParam String document,
            SelectedAccount account,
            HttpServletResponse response) {
        account.identities().addPolicy(IamIdentityType.of(kinds), name, proposal, document);
        FlashMessage.success(response, "Added the policy");
        return "redirect:/access/{kinds}/{name}";
    }

    @PostMapping("/access/{kinds}/{name}/grants")
    String grant(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam FolderPermission.Level level,
            @RequestParam String bucket,
            @RequestParam(defaultValue = "") String folder,
            SelectedAccount account,
            HttpServletResponse response) {
        FolderPermission permission = permission(level, bucket, folder);
        account.identities().addPolicy(IamIdentityType.of(kinds), name, permission.name(), permission.document());
        FlashMessage.success(response, name + " may " + permission.text());
        return "redirect:/access/{kinds}/{name}";
    }

    /** Shows the policy that the fields of a form result in, while a person fills them in. */
    @PostMapping("/access/grant-preview")
    String preview(
            @RequestParam FolderPermission.Level level,
            @RequestParam(defaultValue = "") String bucket,
            @RequestParam(defaultValue = "") String folder,
            Model model) {
        model.addAttribute("level", level.name());
        try {
            if (!bucket.isBlank()) {
                model.addAttribute(
                        "document",
                        PolicyFormatter.format(permission(level, bucket, folder).document()));
            }
        } catch (ProblemException incomplete) {
            model.addAttribute("mistake", incomplete.problem());
        }
        return "access/grant :: preview";
    }

    @PostMapping(path = "/access/{kinds}/{name}/policy", params = "delete")
    String delete(
            @PathVariable String kinds,
            @PathVariable String name,
            @RequestParam String policy,
            SelectedAccount account,
            HttpServletResponse response) {
        account.identities().deletePolicy(IamIdentityType.of(kinds), name, policy);
        FlashMessage.success(response, "Deleted the policy");
        return "redirect:/access/{kinds}/{name}";
    }

    @GetMapping("/access/roles/{name}/trust")
    String editTrust(@PathVariable String name, SelectedAccount account, Model model) {
        IamIdentityInfo role = account.identities().get(IamIdentityType.ROLE, name);
        Set<String> may = account.may(role.arn());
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
        return "access/policy";
    }

    @PostMapping("/access/roles/{name}/trust")
    String saveTrust(
            @PathVariable String name,
            @RequestParam String document,
            SelectedAccount account,
            HttpServletResponse response) {
        account.identities().updateTrustPolicy(name, document);
        FlashMessage.success(response, "Saved the trust policy");
        return "redirect:/access/roles/{name}";
    }

    /** Reads the fields of a form. */
    static FolderPermission permission(FolderPermission.Level level, String bucket, String folder) {
        try {
            return FolderPermission.of(level, bucket, folder);
        } catch (IllegalArgumentException e) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST, "This permission is not valid", String.valueOf(e.getMessage()));
        }
    }
}
