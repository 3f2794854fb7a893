package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.DeleteTenantResponse;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.ListTenantsRequest;
import dev.anvil.admin.v1.ListTenantsResponse;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.tenant.AccountId;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.v1.FindTenantsRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc.TenantCatalogueImplBase;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.QuotaProtoConverter;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class TenantCatalogueService extends TenantCatalogueImplBase {
    private final TenantStore tenants;
    private final AuditLog audit;

    TenantCatalogueService(TenantStore tenants, AuditLog audit) {
        this.audit = audit;
        this.tenants = tenants;
    }

    @Override
    public void createTenant(CreateTenantRequest request, StreamObserver<Tenant> observer) {
        respond(observer, () -> {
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
            return tenant.message();
        });
    }

    @Override
    public void listTenants(ListTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
        respond(observer, () -> {
            Page<TenantDetails> page = tenants.list(
                    PostgresTextValidator.of("the marker", request.getAfter()),
                    ClampedPageSize.of(request.getLimit(), TenantStore.MAX_PAGE));
            ListTenantsResponse.Builder response =
                    ListTenantsResponse.newBuilder().setMore(page.more());
            page.items().forEach(tenant -> response.addTenants(tenant.message()));
            return response.build();
        });
    }

    @Override
    public void deleteTenant(DeleteTenantRequest request, StreamObserver<DeleteTenantResponse> observer) {
        respond(
                observer,
                () -> audit.change("tenant.delete", request.getName(), "", () -> {
                    tenants.delete(read(request.getName(), TenantName::new));
                    return DeleteTenantResponse.getDefaultInstance();
                }));
    }

    @Override
    public void getTenant(GetTenantRequest request, StreamObserver<Tenant> observer) {
        respond(
                observer,
                () -> tenants.get(read(request.getName(), TenantName::new)).message());
    }

    @Override
    public void updateTenant(UpdateTenantRequest request, StreamObserver<Tenant> observer) {
        respond(observer, () -> {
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
            return tenant.message();
        });
    }

    @Override
    public void findTenants(FindTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
        respond(observer, () -> {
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
            found.forEach(tenant -> response.addTenants(tenant.message()));
            return response.build();
        });
    }
}
