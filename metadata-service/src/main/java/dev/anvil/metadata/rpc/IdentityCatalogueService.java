package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchResponse;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.iam.IamActionExecutor;
import dev.anvil.metadata.iam.IamActionResponse;
import dev.anvil.metadata.iam.OidcProviderRows;
import dev.anvil.metadata.identity.AuthorizationDetails;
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
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;

@GlobalComponent
final class IdentityCatalogueService extends UnaryGrpcService {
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
        super(IdentityCatalogueGrpc.getServiceDescriptor());
        this.actions = actions;
        this.identities = identities;
        this.authorizationLookup = authorizationLookup;
        this.providers = providers;
        this.tenants = tenants;
    }

    IamResponse callIam(IamRequest request) {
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
    }

    IamBatchResponse callIamBatch(IamBatchRequest request) {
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
    }

    private TenantId account(IamBatchRequest request) {
        TenantName name = read(request.getTenant(), TenantName::new);
        if (!request.getDryRun() || request.getNewAccountId().isEmpty()) {
            return tenants.get(name).id();
        }
        AccountId id = read(request.getNewAccountId(), AccountId::new);
        return tenants.create(name, "", "", id).id();
    }

    Role lookUpRole(LookUpRoleRequest request) {
        Optional<Identity> found = switch (request.getRoleCase()) {
            case ROLE_ID -> identities.findByUniqueId(PostgresTextValidator.of("the role id", request.getRoleId()));
            case ARN -> identities.findRole(PostgresTextValidator.of("the ARN", request.getArn()));
            case ROLE_NOT_SET -> throw ServiceFailure.invalid("give the id or the ARN of the role");
        };
        Identity role = found.filter(identity -> identity.role() != null)
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the role does not exist"));
        return toProto(role);
    }

    private Role toProto(Identity identity) {
        TenantDetails tenant = tenants.getById(new TenantId(identity.tenantId()));
        AuthorizationDetails authorization = authorizationLookup.find(identity.identityId());
        Identity.Role role = Optional.ofNullable(identity.role()).orElseThrow();
        return Role.newBuilder()
                .setRoleId(identity.uniqueId())
                .setArn(identity.arn(tenant.accountId()))
                .setName(identity.name())
                .setTenant(TenantCatalogueService.toProto(tenant))
                .setTrustPolicy(role.trustPolicy())
                .setMaxSessionSeconds(role.maxSessionSeconds())
                .setPolicies(IdentityProtoConverter.policies(authorization))
                .addAllTags(IdentityProtoConverter.tags(authorization))
                .build();
    }

    dev.anvil.metadata.v1.Identity lookUpIdentity(LookUpIdentityRequest request) {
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
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the " + kind.lowerCaseName() + " does not exist"));
        AuthorizationDetails authorization = authorizationLookup.find(identity.identityId());
        return dev.anvil.metadata.v1.Identity.newBuilder()
                .setArn(identity.arn(tenant.accountId()))
                .setPolicies(IdentityProtoConverter.policies(authorization))
                .addAllTags(IdentityProtoConverter.tags(authorization))
                .setBoundaryArn(Objects.requireNonNullElse(identity.boundary(), ""))
                .build();
    }

    PolicyReferences checkPolicyReferences(PolicyReferencesRequest request) {
        boolean referenced = identities.isReferencedByPolicies(
                read(request.getTenantId(), TenantId::parse).value(),
                PostgresTextValidator.of("the name", request.getName()));
        return PolicyReferences.newBuilder().setReferenced(referenced).build();
    }

    PolicyDocument lookUpPolicy(LookUpPolicyRequest request) {
        String arn = PostgresTextValidator.of("the ARN", request.getArn());
        String document = actions.policyDocument(
                        read(request.getTenantId(), TenantId::parse), arn, request.getVersion())
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the policy does not exist"));
        return PolicyDocument.newBuilder().setName(arn).setDocument(document).build();
    }

    IdentityProvider lookUpIdentityProvider(LookUpIdentityProviderRequest request) {
        return providers
                .findByArn(PostgresTextValidator.of("the ARN", request.getArn()))
                .map(provider -> IdentityProvider.newBuilder()
                        .setArn(provider.arn())
                        .setUrl(provider.url())
                        .addAllClientIds(provider.clientIds())
                        .build())
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the identity provider does not exist"));
    }
}
