package dev.anvil.runtime.tls;

import dev.anvil.model.crypto.SlicingGcmProvider;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Prepares a service for TLS. Creates Spring's SSL bundles from the configured files, so that Spring watches them and
 * reads them again after changes.
 */
final class TlsEnvironmentPostProcessor implements EnvironmentPostProcessor {
    private static final String BUNDLES = "spring.ssl.bundle.pem.";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        // Also without certificates, because a service may connect to others by TLS.
        SlicingGcmProvider.install();
        Map<String, Object> bundles = new HashMap<>();
        TlsFiles.ofPublicPorts(name -> environment.getProperty(name, ""))
                .ifPresent(files -> add(bundles, PublicTlsBundleName.BUNDLE, files));
        TlsFiles.ofCluster(name -> environment.getProperty(name, "")).ifPresent(files -> {
            add(bundles, ClusterTls.FILES, files);
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("cluster certificates", Map.of(ClusterTls.ENABLED, true)));
        });
        if (!bundles.isEmpty()) {
            bundles.put("spring.ssl.bundle.watch.file.quiet-period", "2s");
            environment.getPropertySources().addLast(new MapPropertySource("tls files", bundles));
        }
    }

    private static void add(Map<String, Object> bundles, String name, TlsFiles files) {
        bundles.put(BUNDLES + name + ".reload-on-update", "true");
        bundles.put(BUNDLES + name + ".keystore.certificate", url(files.certificate()));
        bundles.put(BUNDLES + name + ".keystore.private-key", url(files.key()));
        // A certificate that does not belong to the key is rejected, since only one of the two files has been renewed.
        bundles.put(BUNDLES + name + ".keystore.verify-keys", "true");
        files.authority()
                .ifPresent(authority -> bundles.put(BUNDLES + name + ".truststore.certificate", url(authority)));
    }

    private static String url(Path file) {
        return "file:" + file;
    }
}
