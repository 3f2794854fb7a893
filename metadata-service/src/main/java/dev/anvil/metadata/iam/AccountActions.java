package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.identity.IdentityRows;
import dev.anvil.model.IamErrorCode;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for the account as a whole. */
@GlobalComponent
final class AccountActions implements IamActionFamily {
    private static final Pattern ALIAS = Pattern.compile("[a-z0-9]([a-z0-9]|-(?!-)){1,61}[a-z0-9]");

    private final IdentityActionSupport identities;
    private final IdentityRows rows;
    private final IdentityAttributeActions attributes;
    private final IdentityPolicyActions identityPolicyActions;
    private final ManagedPolicyRows managedPolicyRows;
    private final ManagedPolicyActions managedPolicyActions;
    private final OidcProviderRows providers;
    private final JdbcClient jdbc;

    AccountActions(
            IdentityActionSupport identities,
            IdentityRows rows,
            IdentityAttributeActions attributes,
            IdentityPolicyActions identityPolicyActions,
            ManagedPolicyRows managedPolicyRows,
            ManagedPolicyActions managedPolicyActions,
            OidcProviderRows providers,
            @Global JdbcClient jdbc) {
        this.identities = identities;
        this.rows = rows;
        this.attributes = attributes;
        this.identityPolicyActions = identityPolicyActions;
        this.managedPolicyRows = managedPolicyRows;
        this.managedPolicyActions = managedPolicyActions;
        this.providers = providers;
        this.jdbc = jdbc;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("GetAccountSummary", this::summary),
                entry("GetAccountAuthorizationDetails", this::details),
                entry("ListAccountAliases", this::listAliases),
                entry("CreateAccountAlias", this::createAlias),
                entry("DeleteAccountAlias", this::deleteAlias));
    }

    private void summary(IamCall call, IamXmlWriter result) {
        result.element("SummaryMap", map -> {
            write(map, "Users", identities.count(call, IdentityKind.USER));
            write(map, "Groups", identities.count(call, IdentityKind.GROUP));
            write(map, "Roles", identities.count(call, IdentityKind.ROLE));
            write(map, "Policies", managedPolicyRows.countByTenantId(call.tenant()));
            write(map, "Providers", providers.arns(call.tenant()).size());
            write(map, "AccountAccessKeysPresent", rootKeys(call) > 0 ? 1 : 0);
            write(map, "AccountMFAEnabled", 0);
            for (IamQuota quota : IamQuota.values()) {
                write(map, quota.summaryName(), quota.limit());
            }
        });
    }

    private static void write(IamXmlWriter map, String key, long value) {
        map.element("entry", entry -> entry.text("key", key).text("value", value));
    }

    private long rootKeys(IamCall call) {
        return jdbc.sql(
                        "select count(*) from access_key join identity on identity_id = user_id where tenant_id = ? and root")
                .param(call.tenant())
                .query(Long.class)
                .single();
    }

    /** Returns users, groups, roles and managed policies in this order. */
    private void details(IamCall call, IamXmlWriter result) {
        MultiListPage page = new MultiListPage(call.page().ofLargeRows());
        List<String> filter = call.members("Filter");
        for (IdentityKind kind : IdentityKind.values()) {
            String title = kind.title();
            result.element(title + "DetailList", list -> {
                if (isWanted(filter, title)) {
                    page.write(
                            title,
                            Identity::name,
                            (after, limit) -> rows.list(call.tenant(), kind, Identity.DEFAULT_PATH, after, limit),
                            found -> list.membersUntilFull(
                                    found, (item, identity) -> writeDetails(call, item, identity)));
                }
            });
        }
        result.element("Policies", list -> {
            UnaryOperator<List<ManagedPolicy>> writer = found -> list.membersUntilFull(
                    found, (item, policy) -> managedPolicyActions.writeDetails(call, item, policy));
            if (isWanted(filter, "LocalManagedPolicy")) {
                page.write(
                        "LocalManagedPolicy",
                        ManagedPolicy::name,
                        (after, limit) ->
                                managedPolicyRows.list(call.tenant(), Identity.DEFAULT_PATH, false, after, limit),
                        writer);
            }
            if (isWanted(filter, "AWSManagedPolicy")) {
                page.write(
                        "AWSManagedPolicy",
                        ManagedPolicy::name,
                        (after, limit) -> managedPolicyActions
                                .predefined(call, true, after)
                                .limit(limit)
                                .toList(),
                        writer);
            }
        });
        page.writeEnd(result);
    }

    private static boolean isWanted(List<String> filter, String list) {
        return filter.isEmpty() || filter.contains(list);
    }

    private void writeDetails(IamCall call, IamXmlWriter result, Identity identity) {
        IdentityActionSupport.write(call, result, identity);
        attributes.write(result, identity);
        result.list(
                identity.kind().title() + "PolicyList",
                identityPolicyActions.inline(identity.identityId(), "", Integer.MAX_VALUE),
                (item, policy) -> item.text("PolicyName", policy.name()).document("PolicyDocument", policy.document()));
        result.list(
                "AttachedManagedPolicies",
                identityPolicyActions.attached(identity.identityId(), "", Integer.MAX_VALUE),
                IdentityPolicyActions::writeAttached);
        if (identity.kind() == IdentityKind.USER) {
            result.texts(
                    "GroupList",
                    rows.groupsOf(identity.identityId(), "", IamQuota.GROUPS_PER_USER.limit()).stream()
                            .map(Identity::name)
                            .toList());
        }
    }

    private void listAliases(IamCall call, IamXmlWriter result) {
        result.texts(
                        "AccountAliases",
                        jdbc.sql("select alias from tenant where tenant_id = ? and alias is not null")
                                .param(call.tenant())
                                .query(String.class)
                                .list())
                .text("IsTruncated", false);
    }

    /** Replaces the alias if there is one. */
    private void createAlias(IamCall call, IamXmlWriter result) {
        String alias = call.text("AccountAlias");
        if (!ALIAS.matcher(alias).matches()) {
            throw new IamFailure(
                    IamErrorCode.VALIDATION_ERROR,
                    "AccountAlias must have 3 to 63 lowercase letters, digits and single hyphens");
        }
        boolean taken = jdbc.sql("select exists (select from tenant where alias = ? and tenant_id <> ?)")
                .params(alias, call.tenant())
                .query(Boolean.class)
                .single();
        if (taken) {
            throw new IamFailure(IamErrorCode.ENTITY_ALREADY_EXISTS, "The account alias " + alias + " already exists.");
        }
        jdbc.sql("update tenant set alias = ? where tenant_id = ?")
                .params(alias, call.tenant())
                .update();
    }

    private void deleteAlias(IamCall call, IamXmlWriter result) {
        int deleted = jdbc.sql("update tenant set alias = null where tenant_id = ? and alias = ?")
                .params(call.tenant(), call.text("AccountAlias"))
                .update();
        if (deleted == 0) {
            throw new IamFailure(IamErrorCode.NO_SUCH_ENTITY, "The account alias cannot be found.");
        }
    }
}
