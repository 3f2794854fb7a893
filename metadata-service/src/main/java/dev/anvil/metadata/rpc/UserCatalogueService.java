package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.DeleteUserResponse;
import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.ListUsersRequest;
import dev.anvil.admin.v1.ListUsersResponse;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.catalogue.peer.PostgresTimestampValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.user.NewUser;
import dev.anvil.metadata.user.ShortPolicyValidator;
import dev.anvil.metadata.user.UserChange;
import dev.anvil.metadata.user.UserName;
import dev.anvil.metadata.user.UserStore;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.UserCatalogueGrpc.UserCatalogueImplBase;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class UserCatalogueService extends UserCatalogueImplBase {
    private final UserStore users;
    private final AuditLog audit;

    UserCatalogueService(UserStore users, AuditLog audit) {
        this.audit = audit;
        this.users = users;
    }

    @Override
    public void createUser(CreateUserRequest request, StreamObserver<UserWithSecret> observer) {
        respond(observer, () -> {
            NewUser newUser = read(request, UserCatalogueService::newUser);
            return audit.change(
                    "user.create",
                    subject(request.getTenant(), request.getName()),
                    created -> "client id " + created.getUser().getClientId() + ", role "
                            + newUser.adminRole() + ", policies "
                            + created.getUser().getPoliciesList().stream()
                                    .map(policy -> policy.getAction() + "|" + policy.getResource())
                                    .toList(),
                    () -> users.create(newUser));
        });
    }

    private static NewUser newUser(CreateUserRequest request) {
        return new NewUser(
                new TenantName(request.getTenant()),
                new UserName(request.getName()),
                adminRole(request.getAdminRole()),
                request.getPoliciesList().stream()
                        .map(UserCatalogueService::policy)
                        .toList(),
                optional(request.getClientId(), ClientId::new),
                optional(request.getClientSecret(), ClientSecret::new),
                instant(request.getExpiresMillis()),
                request.getRoot());
    }

    @Override
    public void resetSecret(ResetSecretRequest request, StreamObserver<UserWithSecret> observer) {
        respond(
                observer,
                () -> audit.change(
                        "user.reset-secret",
                        subject(request.getTenant(), request.getName()),
                        "",
                        () -> users.resetSecret(
                                read(request.getTenant(), TenantName::new), read(request.getName(), UserName::new))));
    }

    @Override
    public void rotateSecret(RotateSecretRequest request, StreamObserver<UserWithSecret> observer) {
        respond(observer, () -> {
            Duration overlap = Duration.ofSeconds(Integer.toUnsignedLong(request.getOverlapSeconds()));
            return audit.change(
                    "user.rotate",
                    subject(request.getTenant(), request.getName()),
                    "older secrets stay valid for " + overlap.toSeconds() + " s",
                    () -> users.rotateSecret(
                            read(request.getTenant(), TenantName::new),
                            read(request.getName(), UserName::new),
                            overlap));
        });
    }

    @Override
    public void getUser(GetUserRequest request, StreamObserver<User> observer) {
        respond(
                observer,
                () -> users.get(read(request.getTenant(), TenantName::new), read(request.getName(), UserName::new)));
    }

    @Override
    public void updateUser(UpdateUserRequest request, StreamObserver<User> observer) {
        respond(observer, () -> {
            UserChange change = new UserChange(
                    request.hasEnabled() ? request.getEnabled() : null,
                    request.hasAdminRole() ? adminRole(request.getAdminRole()) : null,
                    request.hasExpiresMillis() ? Optional.ofNullable(instant(request.getExpiresMillis())) : null);
            return audit.change(
                    "user.update",
                    subject(request.getTenant(), request.getName()),
                    UserCatalogueService::describe,
                    () -> users.update(
                            read(request.getTenant(), TenantName::new),
                            read(request.getName(), UserName::new),
                            change));
        });
    }

    @Override
    public void listAdministrators(ListAdministratorsRequest request, StreamObserver<ListUsersResponse> observer) {
        respond(
                observer,
                () -> response(users.administrators(ClampedPageSize.of(request.getLimit(), UserStore.MAX_PAGE))));
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> observer) {
        respond(
                observer,
                () -> response(users.list(
                        read(request.getTenant(), TenantName::new),
                        PostgresTextValidator.of("the marker", request.getAfter()),
                        ClampedPageSize.of(request.getLimit(), UserStore.MAX_PAGE))));
    }

    @Override
    public void deleteUser(DeleteUserRequest request, StreamObserver<DeleteUserResponse> observer) {
        respond(
                observer,
                () -> audit.change("user.delete", subject(request.getTenant(), request.getName()), "", () -> {
                    users.delete(read(request.getTenant(), TenantName::new), read(request.getName(), UserName::new));
                    return DeleteUserResponse.getDefaultInstance();
                }));
    }

    @Override
    public void grantPolicy(PolicyRequest request, StreamObserver<User> observer) {
        respond(observer, () -> {
            ShortPolicy policy = read(request.getPolicy(), UserCatalogueService::policy);
            return audit.change(
                    "policy.grant",
                    subject(request.getTenant(), request.getUser()),
                    policy.action() + "|" + policy.resource(),
                    () -> users.grant(
                            read(request.getTenant(), TenantName::new),
                            read(request.getUser(), UserName::new),
                            policy));
        });
    }

    @Override
    public void revokePolicy(PolicyRequest request, StreamObserver<User> observer) {
        respond(observer, () -> {
            ShortPolicy policy = read(request.getPolicy(), UserCatalogueService::policy);
            return audit.change(
                    "policy.revoke",
                    subject(request.getTenant(), request.getUser()),
                    policy.action() + "|" + policy.resource(),
                    () -> users.revoke(
                            read(request.getTenant(), TenantName::new),
                            read(request.getUser(), UserName::new),
                            policy));
        });
    }

    @Override
    public void lookUpCredential(LookUpCredentialRequest request, StreamObserver<Credential> observer) {
        respond(observer, () -> users.credential(clientId(request.getClientId())));
    }

    /** Unauthenticated clients can send any text as an access key id. A malformed id is reported as not found. */
    private static ClientId clientId(String text) {
        try {
            return new ClientId(text);
        } catch (IllegalArgumentException e) {
            throw RefusalReason.NOT_FOUND.failure("unknown client id", e);
        }
    }

    private static ShortPolicy policy(Policy policy) {
        return ShortPolicyValidator.requireValid(new ShortPolicy(policy.getAction(), policy.getResource()));
    }

    private static AdminRole adminRole(dev.anvil.admin.v1.AdminRole role) {
        return switch (role) {
            case ADMIN_ROLE_UNSPECIFIED, ADMIN_ROLE_NONE -> AdminRole.NONE;
            case ADMIN_ROLE_READ_ONLY_VIEWER -> AdminRole.READ_ONLY_VIEWER;
            case ADMIN_ROLE_SUPER_ADMIN -> AdminRole.SUPER_ADMIN;
            case UNRECOGNIZED ->
                throw ServiceFailure.invalid("an admin role that this version of Anvil does not support");
        };
    }

    private static ListUsersResponse response(Page<User> page) {
        return ListUsersResponse.newBuilder()
                .addAllUsers(page.items())
                .setMore(page.more())
                .build();
    }

    private static String describe(User user) {
        return (user.getEnabled() ? "enabled" : "disabled") + ", role " + adminRole(user.getAdminRole()) + ", expires "
                + (user.getExpiresMillis() == 0 ? "never" : Instant.ofEpochMilli(user.getExpiresMillis()));
    }

    private static String subject(String tenant, String user) {
        return tenant + "/" + user;
    }

    private static @Nullable Instant instant(long millis) {
        return millis <= 0 ? null : PostgresTimestampValidator.instant(millis);
    }

    private static <T> Optional<T> optional(String text, Function<String, T> type) {
        return text.isEmpty() ? Optional.empty() : Optional.of(type.apply(text));
    }
}
