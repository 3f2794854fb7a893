package dev.anvil.gateway.backend.sharedcache;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.tls.TrustedAuthorities;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import java.time.Duration;
import java.util.HexFormat;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Settings of the shared cache.
 *
 * @param url {@code redis://[USER:PASSWORD@]HOST:PORT[/DATABASE]}, {@code rediss://} for TLS; set as
 * {@code ANVIL_SHARED_CACHE_URL}
 * @param fresh the lifetime of an entry; set as {@code ANVIL_SHARED_CACHE_FRESH}
 * @param ca a PEM file with the authority that signed the certificate of Redis; set as {@code ANVIL_SHARED_CACHE_CA}
 * @param key {@code ANVIL_SECRET_ENCRYPTION_KEY}, which all gateways of an installation share
 */
@ConfigurationProperties("anvil")
record SharedCacheSettings(
        @Name("shared-cache.url") @DefaultValue("") String url,
        @Name("shared-cache.fresh") @DefaultValue("500ms") Duration fresh,
        @Name("shared-cache.ca") @DefaultValue("") String ca,
        @Name("secret-encryption-key") @DefaultValue("") String key) {
    static final String CA_SETTING = "ANVIL_SHARED_CACHE_CA";

    private static final Duration MAX_FRESH = Duration.ofMinutes(1);
    private static final int KEY_DIGITS = 64;

    SharedCacheSettings {
        throwIf(
                fresh.compareTo(Duration.ofMillis(10)) < 0 || fresh.compareTo(MAX_FRESH) > 0,
                "ANVIL_SHARED_CACHE_FRESH",
                fresh,
                "give a duration from 10ms to 1m, such as 500ms");
    }

    /** Error messages do not contain the URL, because it may include a password. */
    RedisURI uri() {
        try {
            return RedisURI.create(url);
        } catch (IllegalArgumentException _) {
            throw new InvalidSettingException(
                    "ANVIL_SHARED_CACHE_URL",
                    "not a valid URL",
                    "give redis://HOST:PORT, or rediss:// for TLS, with USER:PASSWORD@ before the host if it requires"
                            + " them");
        }
    }

    SslOptions sslOptions() {
        throwIf(
                !ca.isBlank() && !uri().isSsl(),
                CA_SETTING,
                ca,
                "ANVIL_SHARED_CACHE_URL does not use TLS: start the URL with rediss://, or unset the certificate");
        return ca.isBlank()
                ? SslOptions.create()
                : SslOptions.builder()
                        .jdkSslProvider()
                        .trustManager(
                                TrustedAuthorities.checkedFile(CA_SETTING, ca).toFile())
                        .build();
    }

    SharedCacheCipher cipher() {
        if (!key.strip().matches("[0-9a-fA-F]{" + KEY_DIGITS + "}")) {
            throw new InvalidSettingException(
                    "ANVIL_SECRET_ENCRYPTION_KEY",
                    key.isBlank() ? "not set" : "not a valid key",
                    "give the same 64 hex digits as on the metadata services: they encrypt the shared cache");
        }
        return new SharedCacheCipher(HexFormat.of().parseHex(key.strip()));
    }

    @Override
    public String toString() {
        return "SharedCacheSettings[hidden]";
    }
}
