package dev.anvil.console.admin;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.AppAdminRole;
import dev.anvil.client.AppCredentials;
import dev.anvil.client.AppInfo;
import dev.anvil.client.TenantInfo;
import dev.anvil.console.page.Notice;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import dev.anvil.model.AppPolicy;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Tenants, their apps with access keys and policies, and the policy test. */
@Controller
final class TenantsController {
    /** The size of the tables on these pages. */
    private static final int MAX_SHOWN = 200;

    private static final Duration SECRET_OVERLAP = Duration.ofDays(1);

    /** The list of apps is only a suggestion, so it need not be complete. */
    private static final int MAX_TENANTS = 20;

    private static final List<String> ACTIONS = List.of(
            "object:read",
            "object:write",
            "object:delete",
            "object:list",
            "object:read-history",
            "object:restore",
            "bucket:create",
            "bucket:read",
            "bucket:write",
            "bucket:delete",
            "bucket:list",
            "bucket:snapshot",
            "bucket:branch",
            "bucket:merge",
            "bucket:manage-history",
            "bucket:purge",
            "policy:grant");

    private final SignedInGatewayClient client;

    TenantsController(SignedInGatewayClient client) {
        this.client = client;
    }

    @GetMapping("/admin/tenants")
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
        return "admin/tenants";
    }

    @PostMapping("/admin/tenants")
    String create(
            @RequestParam String name,
            @RequestParam(defaultValue = "") String email,
            ConsoleSession session,
            HttpServletResponse response) {
        TenantInfo created = client.administration(session).createTenant(name.strip(), "", email.strip(), null);
        Notice.success(response, "Created the tenant " + created.name());
        return "redirect:/admin/tenants/" + created.name();
    }

    @GetMapping("/admin/tenants/{tenant}")
    String tenant(@PathVariable String tenant, ConsoleSession session, Model model) {
        AdminServiceClient server = client.administration(session);
        model.addAttribute("tenant", server.tenant(tenant));
        model.addAttribute("usage", server.tenantUsage(tenant));
        model.addAttribute("apps", server.apps(tenant).stream().limit(MAX_SHOWN).toList());
        return "admin/tenant";
    }

    @PostMapping("/admin/tenants/{tenant}/delete")
    String delete(@PathVariable String tenant, ConsoleSession session, HttpServletResponse response) {
        client.administration(session).deleteTenant(tenant);
        Notice.success(response, "Deleted the tenant " + tenant);
        return "redirect:/admin/tenants";
    }

    @PostMapping("/admin/tenants/{tenant}/apps")
    String createApp(
            @PathVariable String tenant,
            @RequestParam String name,
            @RequestParam String access,
            @RequestParam AppAdminRole role,
            ConsoleSession session,
            HttpServletResponse response,
            Model model) {
        List<AppPolicy> policies = access.isBlank()
                ? List.of()
                : access.strip().lines().map(TenantsController::policy).toList();
        return secret(
                client.administration(session).createApp(tenant, name.strip(), role, policies, Optional.empty(), false),
                response,
                model);
    }

    private static AppPolicy policy(String line) {
        try {
            return AppPolicy.parse(line.strip());
        } catch (IllegalArgumentException e) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "The policy is invalid", String.valueOf(e.getMessage()));
        }
    }

    /** Shows a secret, which no later page contains. */
    private static String secret(AppCredentials created, HttpServletResponse response, Model model) {
        // The address of the form has no page of its own.
        response.setHeader("HX-Push-Url", "false");
        model.addAttribute("owner", created.name());
        model.addAttribute("accessKeyId", created.clientId());
        model.addAttribute("secret", created.clientSecret());
        model.addAttribute(
                "note", "An earlier secret remains valid for a day, so that you can change it in your programs.");
        model.addAttribute("back", "/admin/tenants/" + created.tenant());
        return "secret";
    }

    @PostMapping("/admin/tenants/{tenant}/apps/{app}")
    String changeApp(
            @PathVariable String tenant,
            @PathVariable String app,
            @RequestParam String action,
            @RequestParam(defaultValue = "") String policy,
            ConsoleSession session,
            HttpServletResponse response,
            Model model) {
        AdminServiceClient server = client.administration(session);
        String done;
        switch (action) {
            case "rotate" -> {
                return secret(server.rotateSecret(tenant, app, SECRET_OVERLAP), response, model);
            }
            case "enable", "disable" -> {
                AppInfo _ = server.updateApp(tenant, app, action.equals("enable"), null, null);
                done = action.equals("enable") ? "Enabled " + app : "Disabled " + app;
            }
            case "grant" -> {
                AppInfo _ = server.grant(tenant, app, policy(policy));
                done = "Allowed " + policy;
            }
            case "revoke" -> {
                AppInfo _ = server.revoke(tenant, app, policy(policy));
                done = "Revoked " + policy;
            }
            case "delete" -> {
                server.deleteApp(tenant, app);
                done = "Deleted " + app;
            }
            default ->
                throw new ProblemException(
                        HttpStatus.BAD_REQUEST, "Unknown action '" + action + "'", "Use the buttons of the page.");
        }
        Notice.success(response, done);
        return "redirect:/admin/tenants/{tenant}";
    }

    /** Shows whether an app may perform an action, and why. */
    @GetMapping("/admin/policy-test")
    String test(
            @RequestParam(defaultValue = "") String app,
            @RequestParam(defaultValue = "object:read") String action,
            @RequestParam(defaultValue = "") String resource,
            ConsoleSession session,
            Model model) {
        AdminServiceClient server = client.administration(session);
        model.addAttribute(
                "apps",
                server.tenants().stream()
                        .limit(MAX_TENANTS)
                        .flatMap(tenant -> server.apps(tenant.name()).stream())
                        .map(known -> known.tenant() + "/" + known.name())
                        .toList());
        int slash = app.indexOf('/');
        if (slash > 0 && !resource.isBlank()) {
            model.addAttribute(
                    "answer",
                    server.testPolicy(
                            app.substring(0, slash),
                            app.substring(slash + 1),
                            new AppPolicy(action, resource.strip())));
        }
        model.addAttribute("app", app);
        model.addAttribute("action", action);
        model.addAttribute("resource", resource);
        model.addAttribute("actions", ACTIONS);
        return "admin/policy-test";
    }
}
