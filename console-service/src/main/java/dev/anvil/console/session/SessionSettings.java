package dev.anvil.console.session;

import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.time.Duration;
import java.util.HexFormat;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of sessions. Set as ANVIL_CONSOLE_SESSION_KEY, ANVIL_CONSOLE_SESSION_LIFETIME and ANVIL_CLUSTER_SECRET.
 *
 * @param sessionKey 64 hexadecimal digits; derived from the cluster secret if empty
 */
@ConfigurationProperties("anvil.console")
record SessionSettings(
        @DefaultValue("") String sessionKey,
        @DefaultValue("12h") Duration sessionLifetime,
        @DefaultValue("") String clusterSecret) {
    private static final Duration MIN_LIFETIME = Duration.ofMinutes(1);
    private static final Duration MAX_LIFETIME = Duration.ofDays(30);

    SessionSettings {
        if (!sessionKey.isEmpty() && !sessionKey.matches("[0-9a-fA-F]{64}")) {
            throw new InvalidSettingException(
                    "ANVIL_CONSOLE_SESSION_KEY",
                    sessionKey.length() + " characters long",
                    "give exactly 64 hexadecimal digits, for example from: openssl rand -hex 32");
        }
        if (sessionLifetime.compareTo(MIN_LIFETIME) < 0 || sessionLifetime.compareTo(MAX_LIFETIME) > 0) {
            throw new InvalidSettingException(
                    "ANVIL_CONSOLE_SESSION_LIFETIME", "'" + sessionLifetime + "'", "give a duration from 1m to 30d");
        }
    }

    /** Returns the key of the cookies, which all replicas of the console share. */
    byte[] key() {
        return sessionKey.isEmpty()
                ? SessionKey.derivedFrom(ClusterSecret.of(clusterSecret))
                : HexFormat.of().parseHex(sessionKey);
    }

    @Override
    public String toString() {
        return "SessionSettings[" + sessionLifetime + "]";
    }
}
