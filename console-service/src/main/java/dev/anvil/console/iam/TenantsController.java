package dev.anvil.console.iam;

import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.client.Listings;
import dev.anvil.console.page.FlashMessage;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.status.QuotaProtoConverter;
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

    private final GatewayClient gateway;

    TenantsController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    @GetMapping("/access/tenants")
    String tenants(@RequestParam(defaultValue = "") String q, ConsoleSession session, Model model) {
        String words = q.strip().toLowerCase(Locale.ROOT);
        model.addAttribute(
                "tenants",
                Listings.tenants(gateway.administration(session)).stream()
                        .filter(tenant -> (tenant.getName() + " " + tenant.getEmail())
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
        Tenant created = gateway.administration(session)
                .tenants()
                .createTenant(CreateTenantRequest.newBuilder()
                        .setName(name.strip())
                        .setEmail(email.strip())
                        .build());
        FlashMessage.success(response, "Created the tenant " + created.getName());
        return "redirect:/access/users?tenant=" + created.getName();
    }

    /** The rest of a row, which is loaded when the row becomes visible. */
    @GetMapping("/access/tenants/{name}/summary")
    String summary(@PathVariable String name, ConsoleSession session, Model model) {
        model.addAttribute(
                "usage",
                gateway.administration(session)
                        .tenants()
                        .getTenantUsage(
                                GetTenantUsageRequest.newBuilder().setName(name).build()));
        return "access/tenants :: usage";
    }

    @GetMapping("/access/tenants/{name}/quota")
    String quota(@PathVariable String name, ConsoleSession session, Model model) {
        Tenant tenant = gateway.administration(session)
                .tenants()
                .getTenant(GetTenantRequest.newBuilder().setName(name).build());
        model.addAttribute("quota", QuotaProtoConverter.quota(tenant.getQuota()));
        model.addAttribute("limits", QuotaProtoConverter.limits(tenant.getRetentionLimits()));
        model.addAttribute(
                "usage",
                gateway.administration(session)
                        .tenants()
                        .getTenantUsage(
                                GetTenantUsageRequest.newBuilder().setName(name).build()));
        return "access/tenants :: quota";
    }

    @PostMapping("/access/tenants/{tenant}/delete")
    String delete(@PathVariable String tenant, ConsoleSession session, HttpServletResponse response) {
        if (tenant.equals(gateway.administration(session)
                .users()
                .getCaller(GetCallerRequest.getDefaultInstance())
                .getTenant())) {
            throw new ProblemException(
                    HttpStatus.CONFLICT, "You belong to this tenant", "Deleting it would delete your own access key.");
        }
        var _ = gateway.administration(session)
                .tenants()
                .deleteTenant(DeleteTenantRequest.newBuilder().setName(tenant).build());
        FlashMessage.success(response, "Deleted the tenant " + tenant);
        return "redirect:/access/tenants";
    }
}
