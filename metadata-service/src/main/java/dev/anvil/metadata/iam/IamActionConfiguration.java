package dev.anvil.metadata.iam;

import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.identity.AccessKeys;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityRows;
import dev.anvil.metadata.identity.LastAdministratorGuard;
import dev.anvil.metadata.tenant.Tenants;
import dev.anvil.model.RegionName;
import java.time.InstantSource;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@Configuration(proxyBeanMethods = false)
@ConditionalOnGlobalDatabase
class IamActionConfiguration {
    @Bean
    IamActionExecutor iamActions(
            IdentityRows rows,
            ManagedPolicyRows managedPolicyRows,
            OidcProviderRows providers,
            JdbcAggregateOperations aggregates,
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            Tenants tenants,
            AccessKeys keys,
            LastAdministratorGuard administratorGuard,
            IdentityChangeNotifier changes,
            AuditLog audit,
            RegionName ownRegion,
            InstantSource clock) {
        IdentityActionSupport identities = new IdentityActionSupport(rows, aggregates, jdbc, changes);
        ManagedPolicyLookup policies = new ManagedPolicyLookup(managedPolicyRows);
        IdentityAttributeActions attributes = new IdentityAttributeActions(identities, policies, jdbc, changes);
        IdentityPolicyActions identityPolicyActions = new IdentityPolicyActions(identities, policies, jdbc, changes);
        ManagedPolicyActions managedPolicyActions =
                new ManagedPolicyActions(policies, managedPolicyRows, aggregates, jdbc, changes, clock);
        return new IamActionExecutor(
                List.of(
                        new UserActions(identities, attributes, jdbc, clock).actions(),
                        new AccessKeyActions(
                                        identities, rows, keys, administratorGuard, jdbc, changes, ownRegion, clock)
                                .actions(),
                        new MinioActions(identities, keys, administratorGuard, jdbc, changes, clock).actions(),
                        new GroupActions(identities, rows, jdbc, changes, clock).actions(),
                        new RoleActions(identities, attributes, jdbc, changes, clock).actions(),
                        attributes.actions(),
                        identityPolicyActions.actions(),
                        managedPolicyActions.actions(),
                        new OidcProviderActions(providers, aggregates, jdbc, clock).actions(),
                        new AccountActions(
                                        identities,
                                        rows,
                                        attributes,
                                        identityPolicyActions,
                                        managedPolicyRows,
                                        managedPolicyActions,
                                        providers,
                                        jdbc)
                                .actions()),
                tenants,
                jdbc,
                transactions,
                audit);
    }
}
