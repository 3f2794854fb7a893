package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.catalogue.peer.BucketProtoConverter;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.tenant.AccountId;
import dev.anvil.metadata.tenant.TenantChange;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.Tenants;
import dev.anvil.metadata.v1.CreateTenantRequest;
import dev.anvil.metadata.v1.DeleteTenantRequest;
import dev.anvil.metadata.v1.DeleteTenantResponse;
import dev.anvil.metadata.v1.FindTenantsRequest;
import dev.anvil.metadata.v1.GetTenantRequest;
import dev.anvil.metadata.v1.ListTenantsRequest;
import dev.anvil.metadata.v1.ListTenantsResponse;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UpdateTenantRequest;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
@ConditionalOnGlobalDatabase
final class TenantCatalogueService extends TenantCatalogueGrpc.TenantCatalogueImplBase {
    private final Tenants tenants;
    private final AuditLog audit;

    TenantCatalogueService(Tenants tenants, AuditLog audit) {
        this.audit = audit;
        this.tenants = tenants;
    }

    @Override
    public void createTenant(CreateTenantRequest request, StreamObserver<dev.anvil.metadata.v1.Tenant> observer) {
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
        UnaryResponseSender.send(observer, toProto(tenant));
    }

    @Override
    public void listTenants(ListTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
        Page<TenantDetails> page = tenants.list(
                PostgresTextValidator.of("the marker", request.getAfter()),
                ClampedPageSize.of(request.getLimit(), Tenants.MAX_PAGE));
        ListTenantsResponse.Builder response = ListTenantsResponse.newBuilder().setMore(page.more());
        page.items().forEach(tenant -> response.addTenants(toProto(tenant)));
        UnaryResponseSender.send(observer, response.build());
    }

    @Override
    public void deleteTenant(DeleteTenantRequest request, StreamObserver<DeleteTenantResponse> observer) {
        DeleteTenantResponse response = audit.change("tenant.delete", request.getName(), "", () -> {
            tenants.delete(read(request.getName(), TenantName::new));
            return DeleteTenantResponse.getDefaultInstance();
        });
        UnaryResponseSender.send(observer, response);
    }

    @Override
    public void getTenant(GetTenantRequest request, StreamObserver<dev.anvil.metadata.v1.Tenant> observer) {
        UnaryResponseSender.send(observer, toProto(tenants.get(read(request.getName(), TenantName::new))));
    }

    @Override
    public void updateTenant(UpdateTenantRequest request, StreamObserver<dev.anvil.metadata.v1.Tenant> observer) {
        TenantChange change = new TenantChange(
                request.hasDisplayName() ? request.getDisplayName() : null,
                request.hasEmail() ? request.getEmail() : null,
                read(request.getQuota(), QuotaProtoConverter::change));
        TenantDetails tenant = audit.change(
                "tenant.update",
                request.getName(),
                changed -> "display name '" + changed.displayName() + "', email '" + changed.email() + "', quota: "
                        + changed.quota(),
                () -> tenants.update(read(request.getName(), TenantName::new), change));
        UnaryResponseSender.send(observer, toProto(tenant));
    }

    @Override
    public void findTenants(FindTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
        List<TenantDetails> found = switch (request.getByCase()) {
            case CANONICAL_ID ->
                tenants
                        .findByCanonicalId(PostgresTextValidator.of("the canonical id", request.getCanonicalId()))
                        .stream()
                        .toList();
            case EMAIL -> tenants.findByEmail(PostgresTextValidator.of("the e-mail address", request.getEmail()));
            case BY_NOT_SET ->
                throw ServiceFailure.invalid("give the canonical id or the e-mail address of the tenant");
        };
        ListTenantsResponse.Builder response = ListTenantsResponse.newBuilder();
        found.forEach(tenant -> response.addTenants(toProto(tenant)));
        UnaryResponseSender.send(observer, response.build());
    }

    static dev.anvil.metadata.v1.Tenant toProto(TenantDetails tenant) {
        return dev.anvil.metadata.v1.Tenant.newBuilder()
                .setTenantId(tenant.id().toString())
                .setName(tenant.name().value())
                .setDisplayName(tenant.displayName())
                .setEmail(tenant.email())
                .setCanonicalId(tenant.canonicalId().value())
                .setAccountId(tenant.accountId().value())
                .setCreatedMillis(tenant.created().toEpochMilli())
                .setQuota(BucketProtoConverter.message(tenant.quota()))
                .build();
    }
}
