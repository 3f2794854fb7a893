package dev.anvil.console.iam;

import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.AppAdminRole;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.IamClient;
import dev.anvil.console.peer.IamClientFactory;
import dev.anvil.console.peer.SignedInGatewayClient;
import dev.anvil.console.session.ConsoleSession;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The account whose users a page shows. Controllers get it as an argument, and templates as {@code account}. It is the
 * person's own account, unless an administrator has chosen a tenant with the parameter {@code tenant}.
 */
public final class SelectedAccount {
    /** Stands for resources that do not exist yet. */
    static final String ANY_RESOURCE = "arn:aws:iam::*";

    private static final int MAX_CHOICES = 200;

    private final ConsoleSession session;
    private final SignedInGatewayClient api;
    private final AppAdminRole role;
    private final String tenant;
    /** Whether the admin role decides what is allowed, and not the person's policies. */
    private final boolean byAdminRole;

    private final IamClient iam;

    /** @param chosen the name of a tenant, or empty */
    SelectedAccount(ConsoleSession session, String chosen, SignedInGatewayClient api, IamClientFactory clients) {
        this.session = session;
        this.api = api;
        this.role = api.role(session);
        String own = api.isAdministrator(session) ? api.administration(session).ownTenant() : "";
        this.tenant = chosen.isEmpty() ? own : chosen;
        // A viewer keeps what its policies allow in its own account.
        this.byAdminRole = !tenant.equals(own)
                || role == AppAdminRole.SUPER_ADMIN
                || (role == AppAdminRole.READ_ONLY_VIEWER
                        && api.allowed(session, List.of("iam:ListUsers"), ANY_RESOURCE)
                                .isEmpty());
        this.iam = byAdminRole ? IamClientFactory.of(api.administration(session), tenant) : clients.as(session);
    }

    /** Returns the name of the tenant, or an empty string if the person is not an administrator. */
    public String tenant() {
        return tenant;
    }

    /** Returns the first tenants that an administrator can choose. */
    public List<String> tenants() {
        return api.isAdministrator(session) ? administration().tenantNames(MAX_CHOICES) : List.of();
    }

    /** Returns the actions that fields suggest. */
    public List<String> actions() {
        return KnownPolicyActions.ALL;
    }

    /** Returns the first buckets, for suggestions; none if the person may not list them. */
    public List<String> buckets() {
        return byAdminRole
                ? administration().bucketNames(tenant, MAX_CHOICES)
                : EmptyIfAccessDenied.get(() -> api.buckets(session).names(MAX_CHOICES))
                        .orElse(List.of());
    }

    /** Returns the actions of IAM that the person may perform, so that pages show no button that would fail. */
    Set<String> may(String arn) {
        if (!byAdminRole) {
            return api.allowed(session, KnownPolicyActions.IAM, arn);
        }
        return KnownPolicyActions.IAM.stream()
                .filter(action -> role == AppAdminRole.SUPER_ADMIN || action.matches("iam:(Get|List|Simulate).*"))
                .collect(Collectors.toSet());
    }

    IamClient iam() {
        return iam;
    }

    IdentityClient identities() {
        return new IdentityClient(iam);
    }

    ManagedPolicyClient policies() {
        return new ManagedPolicyClient(iam);
    }

    AdminServiceClient administration() {
        return api.administration(session);
    }
}
