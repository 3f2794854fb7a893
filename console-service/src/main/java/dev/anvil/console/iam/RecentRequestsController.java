package dev.anvil.console.iam;

import dev.anvil.admin.v1.ListTenantRequestsRequest;
import dev.anvil.api.v1.Denial;
import dev.anvil.api.v1.ListRequestsRequest;
import dev.anvil.api.v1.RecentRequest;
import dev.anvil.client.Listings;
import dev.anvil.console.page.ProblemException;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.session.ConsoleSession;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The recent requests, and why they were denied. */
@Controller
final class RecentRequestsController {
    private static final int MAX_TENANTS = 200;

    /** The choices of the filter. */
    public enum StatusRange {
        ALL("Any status", 0, 999),
        DENIED("Denied (403)", 403, 403),
        REFUSED("Refused (4xx)", 400, 499),
        FAILED("Failed (5xx)", 500, 599),
        SUCCEEDED("Successful", 0, 399);

        private final String label;
        private final int min;
        private final int max;

        StatusRange(String label, int min, int max) {
            this.label = label;
            this.min = min;
            this.max = max;
        }

        public String label() {
            return label;
        }
    }

    private final GatewayClient gateway;

    RecentRequestsController(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /** @param tenant for administrators; empty for all tenants */
    @GetMapping("/requests")
    String list(
            @RequestParam(defaultValue = "") String tenant,
            @RequestParam(defaultValue = "") String user,
            @RequestParam(defaultValue = "") String bucket,
            @RequestParam(defaultValue = "") String id,
            @RequestParam(defaultValue = "ALL") StatusRange status,
            @RequestParam(defaultValue = "false") boolean paused,
            ConsoleSession session,
            Model model) {
        ListRequestsRequest filter = ListRequestsRequest.newBuilder()
                .setRequestId(id.strip())
                .setUser(user.strip())
                .setBucket(bucket.strip())
                .setMinStatus(status.min)
                .setMaxStatus(status.max)
                .build();
        model.addAttribute("requests", find(session, tenant, filter));
        model.addAttribute("filter", filter);
        model.addAttribute("filtered", status != StatusRange.ALL || !(id + user + bucket).isBlank());
        model.addAttribute("status", status);
        model.addAttribute("statuses", StatusRange.values());
        model.addAttribute("paused", paused);
        model.addAttribute("tenant", tenant);
        model.addAttribute(
                "tenants",
                gateway.isAdministrator(session)
                        ? Listings.tenantNames(gateway.administration(session), MAX_TENANTS)
                        : List.of());
        return "access/requests";
    }

    /** The content of the dialog about one request. Administrators send its tenant, in which a policy may be added. */
    @GetMapping("/requests/{id}")
    String explain(@PathVariable String id, ConsoleSession session, SelectedAccount account, Model model) {
        RecentRequest request = find(
                        session,
                        "",
                        ListRequestsRequest.newBuilder()
                                .setRequestId(id)
                                .setMaxStatus(Integer.MAX_VALUE)
                                .build())
                .stream()
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.NOT_FOUND, "The request is no longer kept", "Newer requests have replaced it."));
        IamIdentityType type = request.getSession().isEmpty() ? IamIdentityType.USER : IamIdentityType.ROLE;
        model.addAttribute("shown", request);
        model.addAttribute("kind", type);
        model.addAttribute("advice", advice(request));
        Denial denial = request.getDenial();
        if (request.hasDenial()) {
            boolean ofThisAccount =
                    !gateway.isAdministrator(session) || account.tenant().equals(request.getTenant());
            model.addAttribute("statement", formatted(denial.getStatement()));
            model.addAttribute("proposals", SuggestedPolicy.of(denial));
            model.addAttribute("warnings", SuggestedPolicy.warnings(denial, type == IamIdentityType.ROLE));
            model.addAttribute("policy", SuggestedPolicy.name(denial));
            model.addAttribute(
                    "mayAllow",
                    ofThisAccount
                            && account.may(SelectedAccount.ANY_RESOURCE).contains("iam:Put" + type.title() + "Policy"));
        }
        return "access/requests :: explanation";
    }

    /** Gateways cut off long statements. */
    private static String formatted(String statement) {
        return statement.endsWith("}") ? PolicyFormatter.format(statement) : statement;
    }

    private static String advice(RecentRequest request) {
        Denial denial = request.getDenial();
        if (request.hasDenial() && !denial.getStatement().isEmpty()) {
            return "A denial always wins, so no further policy can allow this. Change or remove the statement.";
        }
        if (request.hasDenial() && request.getUser().isEmpty()) {
            return "Give the client an access key, share a link to the file, or make the bucket public.";
        }
        return switch (request.getErrorCode()) {
            case "SignatureDoesNotMatch" ->
                "The client has a wrong secret key, or a proxy has changed the request, for example its header Host.";
            case "InvalidAccessKeyId", "InvalidClientTokenId" ->
                "The access key is mistyped, deleted, disabled or expired. It is not shown, because it might be a secret.";
            case "RequestTimeTooSkewed" -> "Set the clock of the client.";
            case "QuotaExceeded" -> "Delete files, snapshots or branches, or raise the quota of the bucket or tenant.";
            default -> "";
        };
    }

    private List<RecentRequest> find(ConsoleSession session, String tenant, ListRequestsRequest filter) {
        return gateway.isAdministrator(session)
                ? gateway.administration(session)
                        .traffic()
                        .listRequests(ListTenantRequestsRequest.newBuilder()
                                .setTenant(tenant)
                                .setFilter(filter)
                                .build())
                        .getRequestsList()
                : gateway.requests(session, filter);
    }
}
