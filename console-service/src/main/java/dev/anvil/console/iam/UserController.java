package dev.anvil.console.iam;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.client.FolderPermission;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.peer.GatewaySettings;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** What users have in addition to groups and roles: access keys and admin roles. */
@Controller
final class UserController {
    private static final Duration SECRET_OVERLAP = Duration.ofDays(1);

    private final GatewaySettings gatewaySettings;

    UserController(GatewaySettings gatewaySettings) {
        this.gatewaySettings = gatewaySettings;
    }

    /** @param bucket empty for a user without permissions */
    @PostMapping("/access/users")
    String create(
            @RequestParam String name,
            @RequestParam(defaultValue = "READ") FolderPermission.Level level,
            @RequestParam(defaultValue = "") String bucket,
            @RequestParam(defaultValue = "") String folder,
            @RequestParam(defaultValue = "false") boolean key,
            SelectedAccount account,
            HttpServletResponse response,
            Model model) {
        FolderPermission grant = bucket.isBlank() && folder.isBlank()
                ? null
                : IdentityPolicyController.permission(level, bucket, folder);
        IdentityClient identities = account.identities();
        identities.create(IamIdentityType.USER, name, "");
        try {
            if (grant != null) {
                identities.putPolicy(IamIdentityType.USER, name, grant.name(), grant.document());
            }
            if (key) {
                model.addAttribute("note", grant == null ? "" : name + " may " + grant.text() + ".");
                return createKey(name, account, response, model);
            }
        } catch (RuntimeException failure) {
            // The dialog can be sent again only if the name is free.
            try {
                identities.delete(IamIdentityType.USER, name);
            } catch (RuntimeException notDeleted) {
                failure.addSuppressed(notDeleted);
            }
            throw failure;
        }
        FlashMessage.success(response, "Created the user " + name);
        return "redirect:/access/users/" + name;
    }

    @PostMapping("/access/users/{name}/keys")
    String createKey(@PathVariable String name, SelectedAccount account, HttpServletResponse response, Model model) {
        XmlResponseElement key = account.identities().createKey(name);
        return secret(name, key.text("AccessKeyId"), key.text("SecretAccessKey"), response, model);
    }

    /** Gives the oldest access key of the user a new secret. */
    @PostMapping("/access/users/{name}/secret")
    String rotateSecret(@PathVariable String name, SelectedAccount account, HttpServletResponse response, Model model) {
        UserWithSecret key = account.administration()
                .users()
                .rotateSecret(RotateSecretRequest.newBuilder()
                        .setTenant(account.tenant())
                        .setName(name)
                        .setOverlapSeconds((int) SECRET_OVERLAP.toSeconds())
                        .build());
        model.addAttribute(
                "note", "The earlier secret remains valid for a day, so that you can change it in your programs.");
        return secret(name, key.getUser().getClientId(), key.getClientSecret(), response, model);
    }

    @PostMapping("/access/users/{name}/admin-role")
    String setAdminRole(
            @PathVariable String name,
            @RequestParam AdminRole role,
            SelectedAccount account,
            HttpServletResponse response) {
        var _ = account.administration()
                .users()
                .updateUser(UpdateUserRequest.newBuilder()
                        .setTenant(account.tenant())
                        .setName(name)
                        .setAdminRole(role)
                        .build());
        FlashMessage.success(response, "Saved");
        return "redirect:/access/users/{name}";
    }

    /** Shows a secret, which no later page contains. */
    private String secret(String user, String id, String secret, HttpServletResponse response, Model model) {
        // The address of the form has no page of its own.
        response.setHeader("HX-Push-Url", "false");
        model.addAttribute(
                "key",
                new NewAccessKey(user, id, secret, gatewaySettings.publicS3Endpoint(), gatewaySettings.region()));
        return "access/secret";
    }
}
