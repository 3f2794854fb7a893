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
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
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
import dev.anvil.metadata.user.User;
import dev.anvil.metadata.user.UserChange;
import dev.anvil.metadata.user.UserName;
import dev.anvil.metadata.user.UserStore;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.UserCatalogueGrpc.UserCatalogueImplBase;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.RefusalReason;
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
            return UserProtoConverter.toProto(audit.change(
                    "user.create",
                    subject(request.getTenant(), request.getName()),
                    created -> "client id " + created.user().clientId() + ", role "
                            + created.user().adminRole() + ", policies "
                            + created.user().policies().stream()
                                    .map(policy -> policy.action() + "|" + policy.resource())
                                    .toList(),
                    () -> users.create(newUser)));
        });
    }

    private static NewUser newUser(CreateUserRequest request) {
        return new NewUser(
                new TenantName(request.getTenant()),
                new UserName(request.getName()),
                UserProtoConverter.adminRole(request.getAdminRole()),
                request.getPoliciesList().stream()
                        .map(UserProtoConverter::policy)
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
                () -> UserProtoConverter.toProto(audit.change(
                        "user.reset-secret",
                        subject(request.getTenant(), request.getName()),
                        "",
                        () -> users.resetSecret(
                                read(request.getTenant(), TenantName::new), read(request.getName(), UserName::new)))));
    }

    @Override
    public void rotateSecret(RotateSecretRequest request, StreamObserver<UserWithSecret> observer) {
        respond(observer, () -> {
            Duration overlap = Duration.ofSeconds(Integer.toUnsignedLong(request.getOverlapSeconds()));
            return UserProtoConverter.toProto(audit.change(
                    "user.rotate",
                    subject(request.getTenant(), request.getName()),
                    "older secrets stay valid for " + overlap.toSeconds() + " s",
                    () -> users.rotateSecret(
                            read(request.getTenant(), TenantName::new),
                            read(request.getName(), UserName::new),
                            overlap)));
        });
    }

    @Override
    public void getUser(GetUserRequest request, StreamObserver<dev.anvil.admin.v1.User> observer) {
        respond(
                observer,
                () -> UserProtoConverter.toProto(
                        users.get(read(request.getTenant(), TenantName::new), read(request.getName(), UserName::new))));
    }

    @Override
    public void updateUser(UpdateUserRequest request, StreamObserver<dev.anvil.admin.v1.User> observer) {
        respond(observer, () -> {
            UserChange change = new UserChange(
                    request.hasEnabled() ? request.getEnabled() : null,
                    request.hasAdminRole() ? UserProtoConverter.adminRole(request.getAdminRole()) : null,
                    request.hasExpiresMillis() ? Optional.ofNullable(instant(request.getExpiresMillis())) : null);
            User user = audit.change(
                    "user.update",
                    subject(request.getTenant(), request.getName()),
                    changed -> (changed.enabled() ? "enabled" : "disabled") + ", role " + changed.adminRole()
                            + ", expires " + (changed.expires() == null ? "never" : changed.expires()),
                    () -> users.update(
                            read(request.getTenant(), TenantName::new),
                            read(request.getName(), UserName::new),
                            change));
            return UserProtoConverter.toProto(user);
        });
    }

    @Override
    public void listAdministrators(ListAdministratorsRequest request, StreamObserver<ListUsersResponse> observer) {
        respond(observer, () -> {
            Page<User> page = users.administrators(ClampedPageSize.of(request.getLimit(), UserStore.MAX_PAGE));
            ListUsersResponse.Builder response = ListUsersResponse.newBuilder().setMore(page.more());
            page.items().forEach(user -> response.addUsers(UserProtoConverter.toProto(user)));
            return response.build();
        });
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> observer) {
        respond(observer, () -> {
            Page<User> page = users.list(
                    read(request.getTenant(), TenantName::new),
                    PostgresTextValidator.of("the marker", request.getAfter()),
                    ClampedPageSize.of(request.getLimit(), UserStore.MAX_PAGE));
            ListUsersResponse.Builder response = ListUsersResponse.newBuilder().setMore(page.more());
            page.items().forEach(user -> response.addUsers(UserProtoConverter.toProto(user)));
            return response.build();
        });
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
    public void grantPolicy(PolicyRequest request, StreamObserver<dev.anvil.admin.v1.User> observer) {
        respond(observer, () -> {
            ShortPolicy policy = read(request.getPolicy(), UserProtoConverter::policy);
            return UserProtoConverter.toProto(audit.change(
                    "policy.grant",
                    subject(request.getTenant(), request.getUser()),
                    policy.action() + "|" + policy.resource(),
                    () -> users.grant(
                            read(request.getTenant(), TenantName::new),
                            read(request.getUser(), UserName::new),
                            policy)));
        });
    }

    @Override
    public void revokePolicy(PolicyRequest request, StreamObserver<dev.anvil.admin.v1.User> observer) {
        respond(observer, () -> {
            ShortPolicy policy = read(request.getPolicy(), UserProtoConverter::policy);
            return UserProtoConverter.toProto(audit.change(
                    "policy.revoke",
                    subject(request.getTenant(), request.getUser()),
                    policy.action() + "|" + policy.resource(),
                    () -> users.revoke(
                            read(request.getTenant(), TenantName::new),
                            read(request.getUser(), UserName::new),
                            policy)));
        });
    }

    @Override
    public void lookUpCredential(LookUpCredentialRequest request, StreamObserver<Credential> observer) {
        respond(observer, () -> UserProtoConverter.toProto(users.credential(clientId(request.getClientId()))));
    }

    /** Unauthenticated clients can send any text as an access key id. A malformed id is reported as not found. */
    private static ClientId clientId(String text) {
        try {
            return new ClientId(text);
        } catch (IllegalArgumentException e) {
            throw RefusalReason.NOT_FOUND.failure("unknown client id", e);
        }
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
