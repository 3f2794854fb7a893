package dev.anvil.gateway.protocol.sts;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The secret from which the key of session tokens is derived. It must be equal for all gateways.
 *
 * @param secret {@code JWT_SECRET}
 * @param secretAlsoAccepted {@code JWT_SECRET_ALSO_ACCEPTED}, for a rotation
 */
@ConfigurationProperties("jwt")
record SessionTokenSecretSettings(
        @DefaultValue("") String secret, @DefaultValue("") String secretAlsoAccepted) {
    SessionTokenSecretSettings {
        if (secret.isBlank()) {
            throw new InvalidSettingException(
                    "JWT_SECRET",
                    "not set",
                    "set the same secret on all gateways, for example from: openssl rand -hex 32");
        }
    }

    List<String> secrets() {
        return Stream.of(secret, secretAlsoAccepted)
                .filter(text -> !text.isBlank())
                .toList();
    }

    @Override
    public String toString() {
        return "SessionTokenSecretSettings[hidden]";
    }
}
