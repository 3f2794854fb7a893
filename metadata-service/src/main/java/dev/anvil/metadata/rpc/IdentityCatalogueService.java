package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchResponse;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.iam.IamActionExecutor;
import dev.anvil.metadata.iam.IamActionResponse;
import dev.anvil.metadata.iam.OidcProviderRows;
import dev.anvil.metadata.identity.AuthorizationLookup;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.identity.IdentityRows;
import dev.anvil.metadata.tenant.AccountId;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.v1.IamRequest;
import dev.anvil.metadata.v1.IamResponse;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc.IdentityCatalogueImplBase;
import dev.anvil.metadata.v1.IdentityProvider;
import dev.anvil.metadata.v1.LookUpIdentityProviderRequest;
import dev.anvil.metadata.v1.LookUpIdentityRequest;
import dev.anvil.metadata.v1.LookUpPolicyRequest;
import dev.anvil.metadata.v1.LookUpRoleRequest;
import dev.anvil.metadata.v1.PolicyDocument;
import dev.anvil.metadata.v1.PolicyReferences;
import dev.anvil.metadata.v1.PolicyReferencesRequest;
import dev.anvil.metadata.v1.Role;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class IdentityCatalogueService extends IdentityCatalogueImplBase {
    private final IamActionExecutor actions;
    private final IdentityRows identities;
    private final AuthorizationLookup authorizationLookup;
    private final OidcProviderRows providers;
    private final TenantStore tenants;

    IdentityCatalogueService(
            IamActionExecutor actions,
            IdentityRows identities,
            AuthorizationLookup authorizationLookup,
            OidcProviderRows providers,
            TenantStore tenants) {
        this.actions = actions;
        this.identities = identities;
        this.authorizationLookup = authorizationLookup;
        this.providers = providers;
        this.tenants = tenants;
    }

    @Override
    public void callIam(IamRequest request, StreamObserver<IamResponse> observer) {
        respond(observer, () -> {
            IamActionResponse result = actions.execute(
                    read(request.getTenantId(), TenantId::parse),
                    request.getAction(),
                    request.getParametersMap(),
                    request.getUserId(),
                    request.getCaller());
            IamResponse.Builder response =
                    IamResponse.newBuilder().setResult(result.xml()).setErrorMessage(result.message());
            if (result.error() != null) {
                response.setErrorCode(result.error().code());
            }
            return response.build();
        });
    }

    @Override
    public void callIamBatch(IamBatchRequest request, StreamObserver<IamBatchResponse> observer) {
        respond(observer, () -> {
            List<IamActionResponse> responses = actions.executeAll(
                    () -> account(request),
                    request.getActionsList().stream()
                            .map(action -> new IamActionExecutor.Action(action.getName(), action.getParametersMap()))
                            .toList(),
                    request.getDryRun(),
                    request.getUserId(),
                    request.getCaller());
            IamBatchResponse.Builder batch = IamBatchResponse.newBuilder();
            if (!responses.isEmpty() && responses.getLast().error() != null) {
                batch.setRefused(responses.size() - 1)
                        .setErrorMessage(responses.getLast().message());
            } else {
                responses.forEach(response -> batch.addResults(response.xml()));
            }
            return batch.build();
        });
    }

    private TenantId account(IamBatchRequest request) {
        TenantName name = read(request.getTenant(), TenantName::new);
        if (!request.getDryRun() || request.getNewAccountId().isEmpty()) {
            return tenants.get(name).id();
        }
        AccountId id = read(request.getNewAccountId(), AccountId::new);
        return tenants.create(name, "", "", id).id();
    }

    @Override
    public void lookUpRole(LookUpRoleRequest request, StreamObserver<Role> observer) {
        respond(observer, () -> {
            Optional<Identity> found = switch (request.getRoleCase()) {
                case ROLE_ID -> identities.findByUniqueId(PostgresTextValidator.of("the role id", request.getRoleId()));
                case ARN -> identities.findRole(PostgresTextValidator.of("the ARN", request.getArn()));
                case ROLE_NOT_SET -> throw ServiceFailure.invalid("give the id or the ARN of the role");
            };
            Identity role = found.filter(identity -> identity.role() != null)
                    .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the role does not exist"));
            return toProto(role);
        });
    }

    private Role toProto(Identity identity) {
        TenantDetails tenant = tenants.getById(new TenantId(identity.tenantId()));
        AuthorizationLookup.Details authorization = authorizationLookup.find(identity.identityId());
        Identity.Role role = Optional.ofNullable(identity.role()).orElseThrow();
        return Role.newBuilder()
                .setRoleId(identity.uniqueId())
                .setArn(identity.arn(tenant.accountId()))
                .setName(identity.name())
                .setTenant(tenant.message())
                .setTrustPolicy(role.trustPolicy())
                .setMaxSessionSeconds(role.maxSessionSeconds())
                .setPolicies(authorization.policies())
                .addAllTags(authorization.tags())
                .build();
    }

    @Override
    public void lookUpIdentity(LookUpIdentityRequest request, StreamObserver<dev.anvil.metadata.v1.Identity> observer) {
        respond(observer, () -> {
            IdentityKind kind = switch (request.getNameCase()) {
                case USER_NAME -> IdentityKind.USER;
                case GROUP_NAME -> IdentityKind.GROUP;
                case ROLE_NAME -> IdentityKind.ROLE;
                case NAME_NOT_SET -> throw ServiceFailure.invalid("give the name of the user, group or role");
            };
            String name = request.getUserName() + request.getGroupName() + request.getRoleName();
            TenantDetails tenant = tenants.getById(read(request.getTenantId(), TenantId::parse));
            Identity identity = identities
                    .find(tenant.id().value(), kind, PostgresTextValidator.of("the name", name))
                    .orElseThrow(
                            () -> RefusalReason.NOT_FOUND.failure("the " + kind.lowerCaseName() + " does not exist"));
            AuthorizationLookup.Details authorization = authorizationLookup.find(identity.identityId());
            return dev.anvil.metadata.v1.Identity.newBuilder()
                    .setArn(identity.arn(tenant.accountId()))
                    .setPolicies(authorization.policies())
                    .addAllTags(authorization.tags())
                    .setBoundaryArn(Objects.requireNonNullElse(identity.boundary(), ""))
                    .build();
        });
    }

    @Override
    public void checkPolicyReferences(PolicyReferencesRequest request, StreamObserver<PolicyReferences> observer) {
        respond(observer, () -> {
            boolean referenced = identities.isReferencedByPolicies(
                    read(request.getTenantId(), TenantId::parse).value(),
                    PostgresTextValidator.of("the name", request.getName()));
            return PolicyReferences.newBuilder().setReferenced(referenced).build();
        });
    }

    @Override
    public void lookUpPolicy(LookUpPolicyRequest request, StreamObserver<PolicyDocument> observer) {
        respond(observer, () -> {
            String arn = PostgresTextValidator.of("the ARN", request.getArn());
            String document = actions.policyDocument(
                            read(request.getTenantId(), TenantId::parse), arn, request.getVersion())
                    .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the policy does not exist"));
            return PolicyDocument.newBuilder()
                    .setName(arn)
                    .setDocument(document)
                    .build();
        });
    }

    @Override
    public void lookUpIdentityProvider(
            LookUpIdentityProviderRequest request, StreamObserver<IdentityProvider> observer) {
        respond(
                observer,
                () -> providers
                        .findByArn(PostgresTextValidator.of("the ARN", request.getArn()))
                        .map(provider -> IdentityProvider.newBuilder()
                                .setArn(provider.arn())
                                .setUrl(provider.url())
                                .addAllClientIds(provider.clientIds())
                                .build())
                        .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the identity provider does not exist")));
    }
}
