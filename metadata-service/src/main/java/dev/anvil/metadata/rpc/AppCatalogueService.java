package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.admin.v1.AppWithSecret;
import dev.anvil.admin.v1.CreateAppRequest;
import dev.anvil.admin.v1.DeleteAppRequest;
import dev.anvil.admin.v1.DeleteAppResponse;
import dev.anvil.admin.v1.GetAppRequest;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.ListAppsRequest;
import dev.anvil.admin.v1.ListAppsResponse;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.UpdateAppRequest;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.catalogue.peer.PostgresTimestampValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.app.App;
import dev.anvil.metadata.app.AppChange;
import dev.anvil.metadata.app.AppName;
import dev.anvil.metadata.app.NewApp;
import dev.anvil.metadata.app.TenantAppStore;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.v1.AppCatalogueGrpc.AppCatalogueImplBase;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.model.AppPolicy;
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
final class AppCatalogueService extends AppCatalogueImplBase {
    private final TenantAppStore apps;
    private final AuditLog audit;

    AppCatalogueService(TenantAppStore apps, AuditLog audit) {
        this.audit = audit;
        this.apps = apps;
    }

    @Override
    public void createApp(CreateAppRequest request, StreamObserver<AppWithSecret> observer) {
        respond(observer, () -> {
            NewApp newApp = read(request, AppCatalogueService::newApp);
            return AppProtoConverter.toProto(audit.change(
                    "app.create",
                    subject(request.getTenant(), request.getName()),
                    created -> "client id " + created.app().clientId() + ", role "
                            + created.app().adminRole() + ", policies "
                            + created.app().policies().stream()
                                    .map(policy -> policy.action() + "|" + policy.resource())
                                    .toList(),
                    () -> apps.create(newApp)));
        });
    }

    private static NewApp newApp(CreateAppRequest request) {
        return new NewApp(
                new TenantName(request.getTenant()),
                new AppName(request.getName()),
                AppProtoConverter.adminRole(request.getAdminRole()),
                request.getPoliciesList().stream()
                        .map(AppProtoConverter::policy)
                        .toList(),
                optional(request.getClientId(), ClientId::new),
                optional(request.getClientSecret(), ClientSecret::new),
                instant(request.getExpiresMillis()),
                request.getRoot());
    }

    @Override
    public void resetSecret(ResetSecretRequest request, StreamObserver<AppWithSecret> observer) {
        respond(
                observer,
                () -> AppProtoConverter.toProto(audit.change(
                        "app.reset-secret",
                        subject(request.getTenant(), request.getName()),
                        "",
                        () -> apps.resetSecret(
                                read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new)))));
    }

    @Override
    public void rotateSecret(RotateSecretRequest request, StreamObserver<AppWithSecret> observer) {
        respond(observer, () -> {
            Duration overlap = Duration.ofSeconds(Integer.toUnsignedLong(request.getOverlapSeconds()));
            return AppProtoConverter.toProto(audit.change(
                    "app.rotate",
                    subject(request.getTenant(), request.getName()),
                    "older secrets stay valid for " + overlap.toSeconds() + " s",
                    () -> apps.rotateSecret(
                            read(request.getTenant(), TenantName::new),
                            read(request.getName(), AppName::new),
                            overlap)));
        });
    }

    @Override
    public void getApp(GetAppRequest request, StreamObserver<dev.anvil.admin.v1.App> observer) {
        respond(
                observer,
                () -> AppProtoConverter.toProto(
                        apps.get(read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new))));
    }

    @Override
    public void updateApp(UpdateAppRequest request, StreamObserver<dev.anvil.admin.v1.App> observer) {
        respond(observer, () -> {
            AppChange change = new AppChange(
                    request.hasEnabled() ? request.getEnabled() : null,
                    request.hasAdminRole() ? AppProtoConverter.adminRole(request.getAdminRole()) : null,
                    request.hasExpiresMillis() ? Optional.ofNullable(instant(request.getExpiresMillis())) : null);
            App app = audit.change(
                    "app.update",
                    subject(request.getTenant(), request.getName()),
                    changed -> (changed.enabled() ? "enabled" : "disabled") + ", role " + changed.adminRole()
                            + ", expires " + (changed.expires() == null ? "never" : changed.expires()),
                    () -> apps.update(
                            read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new), change));
            return AppProtoConverter.toProto(app);
        });
    }

    @Override
    public void listAdministrators(ListAdministratorsRequest request, StreamObserver<ListAppsResponse> observer) {
        respond(observer, () -> {
            Page<App> page = apps.administrators(ClampedPageSize.of(request.getLimit(), TenantAppStore.MAX_PAGE));
            ListAppsResponse.Builder response = ListAppsResponse.newBuilder().setMore(page.more());
            page.items().forEach(app -> response.addApps(AppProtoConverter.toProto(app)));
            return response.build();
        });
    }

    @Override
    public void listApps(ListAppsRequest request, StreamObserver<ListAppsResponse> observer) {
        respond(observer, () -> {
            Page<App> page = apps.list(
                    read(request.getTenant(), TenantName::new),
                    PostgresTextValidator.of("the marker", request.getAfter()),
                    ClampedPageSize.of(request.getLimit(), TenantAppStore.MAX_PAGE));
            ListAppsResponse.Builder response = ListAppsResponse.newBuilder().setMore(page.more());
            page.items().forEach(app -> response.addApps(AppProtoConverter.toProto(app)));
            return response.build();
        });
    }

    @Override
    public void deleteApp(DeleteAppRequest request, StreamObserver<DeleteAppResponse> observer) {
        respond(
                observer,
                () -> audit.change("app.delete", subject(request.getTenant(), request.getName()), "", () -> {
                    apps.delete(read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new));
                    return DeleteAppResponse.getDefaultInstance();
                }));
    }

    @Override
    public void grantPolicy(PolicyRequest request, StreamObserver<dev.anvil.admin.v1.App> observer) {
        respond(observer, () -> {
            AppPolicy policy = read(request.getPolicy(), AppProtoConverter::policy);
            return AppProtoConverter.toProto(audit.change(
                    "policy.grant",
                    subject(request.getTenant(), request.getApp()),
                    policy.action() + "|" + policy.resource(),
                    () -> apps.grant(
                            read(request.getTenant(), TenantName::new), read(request.getApp(), AppName::new), policy)));
        });
    }

    @Override
    public void revokePolicy(PolicyRequest request, StreamObserver<dev.anvil.admin.v1.App> observer) {
        respond(observer, () -> {
            AppPolicy policy = read(request.getPolicy(), AppProtoConverter::policy);
            return AppProtoConverter.toProto(audit.change(
                    "policy.revoke",
                    subject(request.getTenant(), request.getApp()),
                    policy.action() + "|" + policy.resource(),
                    () -> apps.revoke(
                            read(request.getTenant(), TenantName::new), read(request.getApp(), AppName::new), policy)));
        });
    }

    @Override
    public void lookUpCredential(LookUpCredentialRequest request, StreamObserver<Credential> observer) {
        respond(observer, () -> AppProtoConverter.toProto(apps.credential(clientId(request.getClientId()))));
    }

    /** Unauthenticated clients can send any text as an access key id. A malformed id is reported as not found. */
    private static ClientId clientId(String text) {
        try {
            return new ClientId(text);
        } catch (IllegalArgumentException e) {
            throw RefusalReason.NOT_FOUND.failure("unknown client id", e);
        }
    }

    private static String subject(String tenant, String app) {
        return tenant + "/" + app;
    }

    private static @Nullable Instant instant(long millis) {
        return millis <= 0 ? null : PostgresTimestampValidator.instant(millis);
    }

    private static <T> Optional<T> optional(String text, Function<String, T> type) {
        return text.isEmpty() ? Optional.empty() : Optional.of(type.apply(text));
    }
}
