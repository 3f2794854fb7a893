package dev.anvil.gateway.protocol.grpc;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The key that signs access tokens, which must be equal for all gateways of the cluster.
 *
 * @param secret set as {@code JWT_SECRET}
 * @param secretAlsoAccepted another key whose tokens are accepted, for a rotation: first the next key, later
 * the previous one; set as {@code JWT_SECRET_ALSO_ACCEPTED}
 */
@ConfigurationProperties("jwt")
record AccessTokenSettings(
        @DefaultValue("") String secret, @DefaultValue("") String secretAlsoAccepted) {
    List<AccessTokenSigningKey> keys() {
        AccessTokenSigningKey signing = AccessTokenSigningKey.of(secret);
        return secretAlsoAccepted.isBlank()
                ? List.of(signing)
                : List.of(signing, AccessTokenSigningKey.of("JWT_SECRET_ALSO_ACCEPTED", secretAlsoAccepted));
    }

    @Override
    public String toString() {
        return "AccessTokenSettings[hidden]";
    }
}
