package dev.anvil.metadata.admin;

import dev.anvil.metadata.identity.ClientId;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.runtime.setting.InvalidSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The credentials of the first administrator, set as {@code ANVIL_ADMIN_CLIENT_ID} and
 * {@code ANVIL_ADMIN_CLIENT_SECRET}; either both or neither.
 */
@ConfigurationProperties("anvil.admin")
record FirstAdminSettings(
        @DefaultValue("") String clientId, @DefaultValue("") String clientSecret) {
    static final String ID_VARIABLE = "ANVIL_ADMIN_CLIENT_ID";
    static final String SECRET_VARIABLE = "ANVIL_ADMIN_CLIENT_SECRET";

    FirstAdminSettings {
        if (clientId.isEmpty() != clientSecret.isEmpty()) {
            throw new InvalidSettingException(
                    clientId.isEmpty() ? ID_VARIABLE : SECRET_VARIABLE,
                    "not set",
                    "set both " + ID_VARIABLE + " and " + SECRET_VARIABLE + ", or neither");
        }
    }

    boolean isSet() {
        return !clientId.isEmpty();
    }

    ClientId id() {
        try {
            return new ClientId(clientId);
        } catch (IllegalArgumentException e) {
            throw invalid(ID_VARIABLE, e);
        }
    }

    ClientSecret secret() {
        try {
            return new ClientSecret(clientSecret);
        } catch (IllegalArgumentException e) {
            throw invalid(SECRET_VARIABLE, e);
        }
    }

    private static InvalidSettingException invalid(String variable, IllegalArgumentException cause) {
        InvalidSettingException exception =
                new InvalidSettingException(variable, "refused", String.valueOf(cause.getMessage()));
        exception.initCause(cause);
        return exception;
    }

    @Override
    public String toString() {
        return "FirstAdminSettings[" + clientId + "]";
    }
}
