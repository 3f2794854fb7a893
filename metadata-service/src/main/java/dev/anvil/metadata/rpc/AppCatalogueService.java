package dev.anvil.metadata.rpc;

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
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.v1.AppCatalogueGrpc;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.model.AppPolicy;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

@GlobalComponent
final class AppCatalogueService extends UnaryGrpcService {
    private final TenantAppStore apps;
    private final AuditLog audit;

    AppCatalogueService(TenantAppStore apps, AuditLog audit) {
        super(AppCatalogueGrpc.getServiceDescriptor());
        this.audit = audit;
        this.apps = apps;
    }

    AppWithSecret createApp(CreateAppRequest request) {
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

    AppWithSecret resetSecret(ResetSecretRequest request) {
        return AppProtoConverter.toProto(audit.change(
                "app.reset-secret",
                subject(request.getTenant(), request.getName()),
                "",
                () -> apps.resetSecret(
                        read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new))));
    }

    AppWithSecret rotateSecret(RotateSecretRequest request) {
        Duration overlap = Duration.ofSeconds(Integer.toUnsignedLong(request.getOverlapSeconds()));
        return AppProtoConverter.toProto(audit.change(
                "app.rotate",
                subject(request.getTenant(), request.getName()),
                "older secrets stay valid for " + overlap.toSeconds() + " s",
                () -> apps.rotateSecret(
                        read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new), overlap)));
    }

    dev.anvil.admin.v1.App getApp(GetAppRequest request) {
        return AppProtoConverter.toProto(
                apps.get(read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new)));
    }

    dev.anvil.admin.v1.App updateApp(UpdateAppRequest request) {
        AppChange change = new AppChange(
                request.hasEnabled() ? request.getEnabled() : null,
                request.hasAdminRole() ? AppProtoConverter.adminRole(request.getAdminRole()) : null,
                request.hasExpiresMillis() ? Optional.ofNullable(instant(request.getExpiresMillis())) : null);
        App app = audit.change(
                "app.update",
                subject(request.getTenant(), request.getName()),
                changed -> (changed.enabled() ? "enabled" : "disabled") + ", role " + changed.adminRole() + ", expires "
                        + (changed.expires() == null ? "never" : changed.expires()),
                () -> apps.update(
                        read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new), change));
        return AppProtoConverter.toProto(app);
    }

    ListAppsResponse listAdministrators(ListAdministratorsRequest request) {
        Page<App> page = apps.administrators(ClampedPageSize.of(request.getLimit(), TenantAppStore.MAX_PAGE));
        ListAppsResponse.Builder response = ListAppsResponse.newBuilder().setMore(page.more());
        page.items().forEach(app -> response.addApps(AppProtoConverter.toProto(app)));
        return response.build();
    }

    ListAppsResponse listApps(ListAppsRequest request) {
        Page<App> page = apps.list(
                read(request.getTenant(), TenantName::new),
                PostgresTextValidator.of("the marker", request.getAfter()),
                ClampedPageSize.of(request.getLimit(), TenantAppStore.MAX_PAGE));
        ListAppsResponse.Builder response = ListAppsResponse.newBuilder().setMore(page.more());
        page.items().forEach(app -> response.addApps(AppProtoConverter.toProto(app)));
        return response.build();
    }

    DeleteAppResponse deleteApp(DeleteAppRequest request) {
        return audit.change("app.delete", subject(request.getTenant(), request.getName()), "", () -> {
            apps.delete(read(request.getTenant(), TenantName::new), read(request.getName(), AppName::new));
            return DeleteAppResponse.getDefaultInstance();
        });
    }

    dev.anvil.admin.v1.App grantPolicy(PolicyRequest request) {
        AppPolicy policy = read(request.getPolicy(), AppProtoConverter::policy);
        return AppProtoConverter.toProto(audit.change(
                "policy.grant",
                subject(request.getTenant(), request.getApp()),
                policy.action() + "|" + policy.resource(),
                () -> apps.grant(
                        read(request.getTenant(), TenantName::new), read(request.getApp(), AppName::new), policy)));
    }

    dev.anvil.admin.v1.App revokePolicy(PolicyRequest request) {
        AppPolicy policy = read(request.getPolicy(), AppProtoConverter::policy);
        return AppProtoConverter.toProto(audit.change(
                "policy.revoke",
                subject(request.getTenant(), request.getApp()),
                policy.action() + "|" + policy.resource(),
                () -> apps.revoke(
                        read(request.getTenant(), TenantName::new), read(request.getApp(), AppName::new), policy)));
    }

    Credential lookUpCredential(LookUpCredentialRequest request) {
        return AppProtoConverter.toProto(apps.credential(clientId(request.getClientId())));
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
