package dev.anvil.standalone.service;

import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.setting.HttpsSettings;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The environment variables of each service, the same as for a process of its own. */
record ServiceVariables(UpSettings settings, Secrets secrets) {
    /** The address at which the services of this process listen for each other. */
    static final String LOOPBACK = "127.0.0.1";

    private static final String ANY_PORT = "0";
    private static final String WEB_APPLICATION_TYPE = "spring.main.web-application-type";
    private static final String EXCLUDED_AUTO_CONFIGURATIONS = "spring.autoconfigure.exclude";

    /**
     * Auto-configurations that Boot would apply because the libraries of metadata-service are on the common class path.
     */
    private static final List<String> DATABASE_AUTO_CONFIGURATIONS = List.of(
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration",
            "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration",
            "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration",
            "org.springframework.boot.persistence.autoconfigure.PersistenceExceptionTranslationAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration",
            "org.springframework.boot.data.autoconfigure.metrics.DataRepositoryMetricsAutoConfiguration");

    /** A service without an HTTP port has no use for these, and each bean prolongs the start. */
    private static final List<String> HTTP_AUTO_CONFIGURATIONS = List.of(
            "org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.info.InfoContributorAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.info.InfoEndpointAutoConfiguration",
            "org.springframework.boot.autoconfigure.context.MessageSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.info.ProjectInfoAutoConfiguration",
            "org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration",
            "org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration",
            "org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration",
            "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration",
            "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration");

    /** The metrics of the process are measured by one service only. */
    private static final List<String> PROCESS_METRICS_AUTO_CONFIGURATIONS = List.of(
            "org.springframework.boot.micrometer.metrics.autoconfigure.jvm.JvmMetricsAutoConfiguration",
            "org.springframework.boot.micrometer.metrics.autoconfigure.logging.logback.LogbackMetricsAutoConfiguration",
            "org.springframework.boot.micrometer.metrics.autoconfigure.system.SystemMetricsAutoConfiguration");

    Map<String, String> membership() {
        Map<String, String> variables = internalService(ServiceRole.MEMBERSHIP, "MEMBERSHIP", "readinessState");
        enableInProcessServer(variables);
        exclude(variables, DATABASE_AUTO_CONFIGURATIONS);
        variables.putAll(settings.cluster().variables());
        variables.put("ANVIL_MEMBERSHIP_DATA", settings.folder().membership().toString());
        return variables;
    }

    Map<String, String> metadata(DatabaseUrls databases) {
        Map<String, String> variables = internalService(ServiceRole.METADATA, "METADATA", "readinessState,catalogue");
        enableInProcessServer(variables);
        // The service is registered when membership has started as well.
        variables.put("MEMBERSHIP_ADDRS", "");
        variables.put("GLOBAL_DATABASE_URL", databases.global());
        variables.put("REGIONAL_DATABASE_URL", databases.regional());
        variables.put(
                "anvil.database.folder",
                settings.folder().postgres().resolve("data").toString());
        variables.put("ANVIL_SECRET_ENCRYPTION_KEY", secrets.encryptionKey());
        variables.put("ANVIL_SECRET_DECRYPTION_KEYS", secrets.decryptionKeys());
        return variables;
    }

    Map<String, String> storage(RequiredServiceAddresses addresses) {
        Map<String, String> variables =
                internalService(ServiceRole.STORAGE, "STORAGE", "readinessState,drives,membership");
        enableInProcessServer(variables);
        exclude(variables, DATABASE_AUTO_CONFIGURATIONS);
        if (settings.network().isEmpty()) {
            HostPort listen = settings.cluster().storage();
            variables.put("ANVIL_STORAGE_BIND", listen.host());
            variables.put("ANVIL_STORAGE_PORT", String.valueOf(listen.port()));
        }
        // Gateways of other nodes connect to this address. Port 0 stands for the actual port.
        variables.put(
                "PUBLIC_GRPC_ADDR",
                settings.nodeAddress()
                        .or(() -> settings.cluster().publicHost().map(host -> new HostPort(host, 0)))
                        .map(HostPort::toString)
                        .orElse(""));
        addresses.addTo(variables);
        variables.put("ANVIL_STORAGE_DRIVES", drives());
        variables.put("ANVIL_STORAGE_DRIVES_ROOT", "");
        variables.put("anvil.storage.drive-list", settings.folder().driveList().toString());
        return variables;
    }

    Map<String, String> worker(RequiredServiceAddresses addresses) {
        Map<String, String> variables = internalService(ServiceRole.WORKER, "GC_WORKER", "readinessState,membership");
        exclude(variables, DATABASE_AUTO_CONFIGURATIONS);
        addresses.addTo(variables);
        return variables;
    }

    Map<String, String> gateway(RequiredServiceAddresses addresses) {
        // The service's own settings contain its exclusions, which a list here would replace.
        Map<String, String> variables = common();
        addresses.addTo(variables);
        variables.put("JWT_SECRET", secrets.jwt());
        variables.put("anvil.admin-api-default", "true");
        // Browsers find names below localhost without DNS.
        variables.put("anvil.website-domain-default", "s3-website.localhost");
        variables.put("ANVIL_SECRET_ENCRYPTION_KEY", secrets.encryptionKey());
        variables.put("ANVIL_SECRET_DECRYPTION_KEYS", secrets.decryptionKeys());
        variables.put("PUBLIC_API_ADDR", settings.cluster().publicApi());
        variables.put("API_LISTEN_ADDR", settings.api().toString());
        variables.put("HTTP_BIND_ADDR", settings.s3().toString());
        variables.putAll(settings.https().variables(settings.folder()));
        // The console and the commands on this machine must work whatever the state of the certificate is.
        variables.put("anvil.local-plaintext", "true");
        variables.put("ANVIL_GATEWAY_MANAGEMENT_BIND", settings.management().host());
        variables.put(
                "ANVIL_GATEWAY_MANAGEMENT_PORT",
                String.valueOf(settings.management().port()));
        // The details are needed to see which of the services is not healthy.
        variables.put("management.endpoint.health.show-details", "always");
        return variables;
    }

    /**
     * Returns the variables that all services except the gateway have in common.
     *
     * @param service the part of its variables' names that identifies the service
     * @param ready the health indicators that decide the readiness of the service
     */
    private Map<String, String> internalService(ServiceRole role, String service, String ready) {
        Map<String, String> variables = common();
        variables.put("ANVIL_" + service + "_BIND", LOOPBACK);
        variables.put("ANVIL_" + service + "_PORT", ANY_PORT);
        variables.put(HttpsSettings.CERTIFICATE, "");
        variables.put(HttpsSettings.KEY, "");
        // Only the gateway is behind a load balancer. Five consecutive delays could exceed the time that the operating
        // system allows for a shutdown.
        variables.put("anvil.drain.delay", "0s");
        // No client requests the health of the gRPC servers inside of the process.
        variables.put("spring.grpc.server.health.schedule.enabled", "false");
        if (role == settings.roles().managementService()) {
            variables.put("server.address", settings.management().host());
            variables.put("server.port", String.valueOf(settings.management().port()));
            variables.put(
                    "management.endpoint.health.group.readiness.include", ready + "," + CombinedServicesHealth.NAME);
        } else {
            variables.put(WEB_APPLICATION_TYPE, "none");
            exclude(variables, PROCESS_METRICS_AUTO_CONFIGURATIONS);
            exclude(variables, HTTP_AUTO_CONFIGURATIONS);
        }
        return variables;
    }

    /** The name of the in-process server. It is unique, because tests may run several instances in one process. */
    private static void enableInProcessServer(Map<String, String> variables) {
        variables.put("spring.grpc.server.inprocess.name", "anvil-" + UUID.randomUUID());
    }

    private Map<String, String> common() {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("REGION", settings.region().value());
        variables.put("ANVIL_CLUSTER_SECRET", secrets.cluster());
        // Services of this process use the local addresses, whatever the public address of this machine is.
        variables.put("PUBLIC_GRPC_ADDR", "");
        return variables;
    }

    private static void exclude(Map<String, String> variables, List<String> autoConfigurations) {
        variables.merge(
                EXCLUDED_AUTO_CONFIGURATIONS,
                String.join(",", autoConfigurations),
                (existing, added) -> existing + "," + added);
    }

    private String drives() {
        return settings.drives().folders().stream().map(Path::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return "ServiceVariables[hidden]";
    }
}
