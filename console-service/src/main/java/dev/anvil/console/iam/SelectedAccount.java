package dev.anvil.console.iam;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.ListAllBucketsRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.IamClient;
import dev.anvil.console.peer.IamClientFactory;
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
    private final GatewayClient gateway;
    private final AdminRole role;
    private final String tenant;
    /** Whether the admin role decides what is allowed, and not the person's policies. */
    private final boolean byAdminRole;

    private final IamClient iam;

    /** @param chosen the name of a tenant, or empty */
    SelectedAccount(ConsoleSession session, String chosen, GatewayClient gateway, IamClientFactory clients) {
        this.session = session;
        this.gateway = gateway;
        this.role = gateway.role(session);
        String own = gateway.isAdministrator(session)
                ? gateway.administration(session)
                        .users()
                        .getCaller(GetCallerRequest.getDefaultInstance())
                        .getTenant()
                : "";
        this.tenant = chosen.isEmpty() ? own : chosen;
        // A viewer keeps what its policies allow in its own account.
        this.byAdminRole = !tenant.equals(own)
                || role == AdminRole.ADMIN_ROLE_SUPER_ADMIN
                || (role == AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER
                        && gateway.allowed(session, List.of("iam:ListUsers"), ANY_RESOURCE)
                                .isEmpty());
        this.iam = byAdminRole ? IamClientFactory.of(gateway.administration(session), tenant) : clients.as(session);
    }

    /** Returns the name of the tenant, or an empty string if the person is not an administrator. */
    public String tenant() {
        return tenant;
    }

    /** Returns the first tenants that an administrator can choose. */
    public List<String> tenants() {
        return gateway.isAdministrator(session) ? Listings.tenantNames(administration(), MAX_CHOICES) : List.of();
    }

    /** Returns the actions that fields suggest. */
    public List<String> actions() {
        return KnownPolicyActions.ALL;
    }

    /** Returns the first buckets, for suggestions; none if the person may not list them. */
    public List<String> buckets() {
        return byAdminRole
                ? administration()
                        .buckets()
                        .listBuckets(ListAllBucketsRequest.newBuilder()
                                .setTenant(tenant)
                                .setLimit(MAX_CHOICES)
                                .build())
                        .getBucketsList()
                        .stream()
                        .map(bucket -> bucket.getName())
                        .toList()
                : EmptyIfAccessDenied.get(() -> Listings.ownBuckets(gateway.buckets(session), "")
                                .limit(MAX_CHOICES)
                                .map(bucket -> bucket.getName())
                                .toList())
                        .orElse(List.of());
    }

    /** Returns the actions of IAM that the person may perform, so that pages show no button that would fail. */
    Set<String> may(String arn) {
        if (!byAdminRole) {
            return gateway.allowed(session, KnownPolicyActions.IAM, arn);
        }
        return KnownPolicyActions.IAM.stream()
                .filter(action ->
                        role == AdminRole.ADMIN_ROLE_SUPER_ADMIN || action.matches("iam:(Get|List|Simulate).*"))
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

    AdminClient administration() {
        return gateway.administration(session);
    }
}
