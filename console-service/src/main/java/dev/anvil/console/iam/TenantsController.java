package dev.anvil.console.iam;

import dev.anvil.client.TenantInfo;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Locale;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** The tenants, for administrators of the installation. */
@Controller
final class TenantsController {
    /** The size of the table. */
    private static final int MAX_SHOWN = 200;

    private final SignedInGatewayClient client;

    TenantsController(SignedInGatewayClient client) {
        this.client = client;
    }

    @GetMapping("/access/tenants")
    String tenants(@RequestParam(defaultValue = "") String q, ConsoleSession session, Model model) {
        String words = q.strip().toLowerCase(Locale.ROOT);
        model.addAttribute(
                "tenants",
                client.administration(session).tenants().stream()
                        .filter(tenant -> (tenant.name() + " " + tenant.email())
                                .toLowerCase(Locale.ROOT)
                                .contains(words))
                        .limit(MAX_SHOWN)
                        .toList());
        model.addAttribute("q", q);
        model.addAttribute("most", MAX_SHOWN);
        return "access/tenants";
    }

    @PostMapping("/access/tenants")
    String create(
            @RequestParam String name,
            @RequestParam(defaultValue = "") String email,
            ConsoleSession session,
            HttpServletResponse response) {
        TenantInfo created = client.administration(session).createTenant(name.strip(), "", email.strip(), null);
        FlashMessage.success(response, "Created the tenant " + created.name());
        return "redirect:/access/users?tenant=" + created.name();
    }

    /** The rest of a row, which is loaded when the row becomes visible. */
    @GetMapping("/access/tenants/{name}/summary")
    String summary(@PathVariable String name, ConsoleSession session, Model model) {
        model.addAttribute("usage", client.administration(session).tenantUsage(name));
        return "access/tenants :: usage";
    }

    @GetMapping("/access/tenants/{name}/quota")
    String quota(@PathVariable String name, ConsoleSession session, Model model) {
        TenantInfo tenant = client.administration(session).tenant(name);
        model.addAttribute("quota", tenant.quota());
        model.addAttribute("limits", tenant.retentionLimits());
        model.addAttribute("usage", client.administration(session).tenantUsage(name));
        return "access/tenants :: quota";
    }

    @PostMapping("/access/tenants/{tenant}/delete")
    String delete(@PathVariable String tenant, ConsoleSession session, HttpServletResponse response) {
        if (tenant.equals(client.administration(session).ownTenant())) {
            throw new ProblemException(
                    HttpStatus.CONFLICT, "You belong to this tenant", "Deleting it would delete your own access key.");
        }
        client.administration(session).deleteTenant(tenant);
        FlashMessage.success(response, "Deleted the tenant " + tenant);
        return "redirect:/access/tenants";
    }
}
