package dev.anvil.metadata.admin;

import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.user.NewUser;
import dev.anvil.metadata.user.UserName;
import dev.anvil.metadata.user.UserStore;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/**
 * Creates the tenant {@code default} and its user {@code admin} once, even if several services start at the same time.
 */
@GlobalComponent
@EnableConfigurationProperties(FirstAdminSettings.class)
final class FirstAdminCreator {
    private static final Logger LOG = LoggerFactory.getLogger(FirstAdminCreator.class);
    private static final TenantName TENANT = new TenantName("default");
    private static final UserName USER = new UserName("admin");

    private final TenantStore tenants;
    private final UserStore users;

    FirstAdminCreator(FirstAdminSettings settings, TenantStore tenants, UserStore users) {
        this.tenants = tenants;
        this.users = users;
        if (settings.isSet()) {
            ensureExists(settings.id(), settings.secret());
        }
    }

    private void ensureExists(ClientId id, ClientSecret secret) {
        createIfMissing(() -> tenants.create(TENANT, "", ""));
        boolean created = createIfMissing(() -> users.create(new NewUser(
                TENANT,
                USER,
                AdminRole.SUPER_ADMIN,
                List.of(new ShortPolicy("*", "*")),
                Optional.of(id),
                Optional.of(secret),
                null,
                false)));
        if (created) {
            LOG.info("Created the first administrator: user '{}' of tenant '{}', client id {}", USER, TENANT, id);
        } else if (!isCurrent(id, secret)) {
            // They are not applied, because the secret may have been changed after it was exposed.
            LOG.warn(
                    "{} and {} have no effect, because the user '{}' of tenant '{}' was created with, or now has, other"
                            + " credentials",
                    FirstAdminSettings.ID_VARIABLE,
                    FirstAdminSettings.SECRET_VARIABLE,
                    USER,
                    TENANT);
        }
    }

    private boolean isCurrent(ClientId id, ClientSecret secret) {
        try {
            return users.credential(id).getClientSecret().equals(secret.value());
        } catch (ServiceFailure failure) {
            if (failure.is(RefusalReason.NOT_FOUND)) {
                return false;
            }
            throw failure;
        }
    }

    private static boolean createIfMissing(Runnable create) {
        try {
            create.run();
            return true;
        } catch (ServiceFailure failure) {
            if (failure.is(RefusalReason.ALREADY_EXISTS)) {
                return false;
            }
            throw failure;
        }
    }
}
