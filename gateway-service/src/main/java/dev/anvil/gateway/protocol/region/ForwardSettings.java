package dev.anvil.gateway.protocol.region;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Settings of forwarding between regions.
 *
 * @param enabled whether to forward requests for buckets of other regions instead of redirecting clients; set as
 * {@code ANVIL_FORWARD_TO_REGIONS}; by default enabled if there is a secret
 * @param domain set as {@code ANVIL_S3_DOMAIN}
 * @param websiteDomain set as {@code ANVIL_WEBSITE_DOMAIN}
 * @param secret {@code JWT_SECRET}, which must be equal in all regions
 * @param secretAlsoAccepted {@code JWT_SECRET_ALSO_ACCEPTED}
 */
@ConfigurationProperties("anvil")
record ForwardSettings(
        @Name("forward-to-regions") @Nullable Boolean enabled,
        @Name("s3-domain") @DefaultValue("localhost") String domain,
        @DefaultValue("") String websiteDomain,
        @Name("gateway.forward.secret") @DefaultValue("") String secret,

        @Name("gateway.forward.secret-also-accepted") @DefaultValue("")
        String secretAlsoAccepted) {
    ForwardSettings {
        if (enabled != null && enabled && secret.isBlank()) {
            throw new InvalidSettingException(
                    "JWT_SECRET",
                    "not set",
                    "set the same secret on the gateways of all regions, or disable forwarding");
        }
    }

    boolean forwards() {
        return enabled == null ? !secret.isBlank() : enabled;
    }

    /** Returns the accepted keys. The first one signs. */
    List<ForwardSigningKey> keys() {
        return Stream.of(secret, secretAlsoAccepted)
                .filter(text -> !text.isBlank())
                .map(ForwardSigningKey::new)
                .toList();
    }

    @Override
    public String toString() {
        return "ForwardSettings[forwards=" + forwards() + "]";
    }
}
