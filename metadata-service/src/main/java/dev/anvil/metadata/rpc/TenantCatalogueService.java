package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.DeleteTenantResponse;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.ListTenantsRequest;
import dev.anvil.admin.v1.ListTenantsResponse;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.tenant.AccountId;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.v1.FindTenantsRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.QuotaProtoConverter;
import java.util.List;
import java.util.function.UnaryOperator;

@GlobalComponent
final class TenantCatalogueService extends UnaryGrpcService {
    private final TenantStore tenants;
    private final AuditLog audit;

    TenantCatalogueService(TenantStore tenants, AuditLog audit) {
        super(TenantCatalogueGrpc.getServiceDescriptor());
        this.audit = audit;
        this.tenants = tenants;
    }

    dev.anvil.admin.v1.Tenant createTenant(CreateTenantRequest request) {
        TenantDetails tenant = audit.change(
                "tenant.create",
                request.getName(),
                "",
                () -> request.hasAccountId()
                        ? tenants.create(
                                read(request.getName(), TenantName::new),
                                request.getDisplayName(),
                                request.getEmail(),
                                read(request.getAccountId(), AccountId::new))
                        : tenants.create(
                                read(request.getName(), TenantName::new),
                                request.getDisplayName(),
                                request.getEmail()));
        return toProto(tenant);
    }

    ListTenantsResponse listTenants(ListTenantsRequest request) {
        Page<TenantDetails> page = tenants.list(
                PostgresTextValidator.of("the marker", request.getAfter()),
                ClampedPageSize.of(request.getLimit(), TenantStore.MAX_PAGE));
        ListTenantsResponse.Builder response = ListTenantsResponse.newBuilder().setMore(page.more());
        page.items().forEach(tenant -> response.addTenants(toProto(tenant)));
        return response.build();
    }

    DeleteTenantResponse deleteTenant(DeleteTenantRequest request) {
        return audit.change("tenant.delete", request.getName(), "", () -> {
            tenants.delete(read(request.getName(), TenantName::new));
            return DeleteTenantResponse.getDefaultInstance();
        });
    }

    dev.anvil.admin.v1.Tenant getTenant(GetTenantRequest request) {
        return toProto(tenants.get(read(request.getName(), TenantName::new)));
    }

    dev.anvil.admin.v1.Tenant updateTenant(UpdateTenantRequest request) {
        UnaryOperator<TenantDetails> change = stored -> stored.withContact(
                        request.hasDisplayName() ? request.getDisplayName() : stored.displayName(),
                        request.hasEmail() ? request.getEmail() : stored.email())
                .withLimits(
                        QuotaProtoConverter.apply(request.getQuota(), stored.quota()),
                        QuotaProtoConverter.apply(request.getRetentionLimits(), stored.retentionLimits()));
        TenantDetails tenant = audit.change(
                "tenant.update",
                request.getName(),
                changed -> "display name '" + changed.displayName() + "', email '" + changed.email() + "', quota: "
                        + changed.quota() + ", " + changed.retentionLimits(),
                () -> tenants.update(read(request.getName(), TenantName::new), change));
        return toProto(tenant);
    }

    ListTenantsResponse findTenants(FindTenantsRequest request) {
        List<TenantDetails> found = switch (request.getByCase()) {
            case CANONICAL_ID ->
                tenants
                        .findByCanonicalId(PostgresTextValidator.of("the canonical id", request.getCanonicalId()))
                        .stream()
                        .toList();
            case ACCOUNT_ID ->
                tenants.findByAccountId(read(request.getAccountId(), AccountId::new)).stream()
                        .toList();
            case EMAIL -> tenants.findByEmail(PostgresTextValidator.of("the e-mail address", request.getEmail()));
            case BY_NOT_SET ->
                throw ServiceFailure.invalid(
                        "give the canonical id, the account id or the e-mail address of the tenant");
        };
        ListTenantsResponse.Builder response = ListTenantsResponse.newBuilder();
        found.forEach(tenant -> response.addTenants(toProto(tenant)));
        return response.build();
    }

    static dev.anvil.admin.v1.Tenant toProto(TenantDetails tenant) {
        return dev.anvil.admin.v1.Tenant.newBuilder()
                .setTenantId(tenant.id().toString())
                .setName(tenant.name().value())
                .setDisplayName(tenant.displayName())
                .setEmail(tenant.email())
                .setCanonicalId(tenant.canonicalId().value())
                .setAccountId(tenant.accountId().value())
                .setCreatedMillis(tenant.created().toEpochMilli())
                .setRetentionLimits(QuotaProtoConverter.message(tenant.retentionLimits()))
                .setQuota(QuotaProtoConverter.message(tenant.quota()))
                .build();
    }
}
