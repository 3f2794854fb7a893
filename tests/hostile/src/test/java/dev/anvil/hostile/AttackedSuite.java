package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Replications;
import dev.anvil.client.ShortPolicies;
import dev.anvil.model.ShortPolicy;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.RunningProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;

/**
 * A running suite with a bucket for the well-behaved client and a public bucket.
 *
 * @param wellBehaved the credentials of the well-behaved client, which is another user than the attackers use
 */
record AttackedSuite(
        Instance process,
        Transport transport,
        Optional<RunningProxy> proxy,
        Target target,
        SigV4 wellBehaved,
        SlowServer slowServer) {
    private static final int LARGE = 24 << 20;

    /** For a request with its retries. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration CONSOLE_START = Duration.ofMinutes(5);

    static AttackedSuite start(Path data, Transport transport) throws IOException, InterruptedException {
        SlowServer slowServer = new SlowServer();
        URI s3Port = transport.uri("127.0.0.1:" + FreePorts.one());
        Instance process = Instance.up(
                data,
                settings(slowServer.address(), transport),
                "--s3",
                s3Port.getAuthority(),
                "--console",
                "127.0.0.1:" + FreePorts.one());
        boolean started = false;
        Optional<RunningProxy> proxy = Optional.empty();
        try {
            proxy = transport.proxy().map(kind -> SuiteCertificate.startProxy(kind, data, process));
            AttackedSuite suite = prepare(process, transport, proxy, s3Port, slowServer);
            started = true;
            return suite;
        } finally {
            if (!started) {
                proxy.ifPresent(RunningProxy::close);
                process.close();
                slowServer.close();
            }
        }
    }

    private static AttackedSuite prepare(
            Instance process, Transport transport, Optional<RunningProxy> proxy, URI ownS3Port, SlowServer slowServer)
            throws IOException {
        URI s3Port = proxy.map(RunningProxy::endpoint).orElse(ownS3Port);
        String[] gossip = process.value("ANVIL_CLUSTER").split("/", -1);
        SigV4 credentials = new SigV4(
                s3Port,
                process.value("AWS_ACCESS_KEY_ID"),
                process.value("AWS_SECRET_ACCESS_KEY"),
                process.value("AWS_DEFAULT_REGION"));
        Target target = new Target(
                s3Port,
                proxy.isPresent() ? s3Port : transport.uri(process.apiEndpoint().getAuthority()),
                URI.create(process.value("ANVIL_MANAGEMENT")),
                URI.create(process.value("ANVIL_CONSOLE")),
                Stream.of("METADATA", "STORAGE_NODE", "MEMBERSHIP")
                        .map(name -> transport.uri(Objects.requireNonNull(
                                process.variablesIn("services.env").get(name))))
                        .toList(),
                Integer.parseInt(gossip[4]),
                slowServer.address(),
                URI.create(process.value("GLOBAL_DATABASE_URL")),
                credentials);
        requireAnswers(target);
        defineBrokers(target);
        try (S3Client s3 = process.client()) {
            prepare(s3);
        }
        return new AttackedSuite(process, transport, proxy, target, otherUser(target), slowServer);
    }

    /** An attack on a port that its client cannot speak to would always pass. This also starts the console. */
    private static void requireAnswers(Target target) throws IOException {
        for (URI port : target.httpPorts()) {
            try (RawConnection connection = new RawConnection(port, CONSOLE_START)) {
                assertThat(connection.send(Target.head(port, "GET /sign-in")).status(CONSOLE_START))
                        .as("status of %s", port)
                        .isPositive();
            }
        }
        for (URI port : target.services()) {
            try (RawConnection connection = new RawConnection(port)) {
                connection.send(Http2Frames.PREFACE_AND_SETTINGS);
                await("settings of " + port).until(() -> connection.readAvailable().length > 0);
            }
        }
    }

    /** Returns settings with which the suite asks this server to verify people, and sends events to it. */
    private static Map<String, String> settings(URI server, Transport transport) {
        Map<String, String> settings = new HashMap<>(Map.of(
                // Otherwise a full collection leaves up to 5 % of the heap as garbage, which would count as live.
                // A heap that may grow would hide memory that belongs to no account.
                "ANVIL_JAVA_OPTS",
                "-XX:MarkSweepDeadRatio=0 -Xmx512m",
                // The time limits of the attacks leave no room for another start of the console.
                "ANVIL_CONSOLE_JAVA_OPTS",
                "-Danvil.console-idle-seconds=86400",
                "ANVIL_EVENTS_WEBHOOKS_0_NAME",
                "slow",
                "ANVIL_EVENTS_WEBHOOKS_0_URL",
                server + "/events",
                "ANVIL_IDENTITY_PROVIDERS_0_ISSUER",
                server.toString(),
                "ANVIL_IDENTITY_PROVIDERS_0_CLIENT",
                "hostile",
                "ANVIL_IDENTITY_LDAP_URL",
                "ldap://" + server.getAuthority(),
                "ANVIL_IDENTITY_LDAP_BIND_DN",
                "uid={},dc=example"));
        if (transport.proxy().isPresent()) {
            settings.put("ANVIL_TRUSTED_PROXIES", "127.0.0.1");
            // A proxy turns each stream of HTTP/2 into a connection, so these attacks also meet this limit.
            settings.put("ANVIL_MAX_CONNECTIONS", "3000");
        }
        if (transport == Transport.TLS) {
            for (String name : List.of("TLS_CERTIFICATE", "CLUSTER_TLS_CERTIFICATE", "CLUSTER_TLS_CA")) {
                settings.put("ANVIL_" + name, SuiteCertificate.CERTIFICATE.toString());
            }
            for (String name : List.of("TLS_KEY", "CLUSTER_TLS_KEY")) {
                settings.put("ANVIL_" + name, SuiteCertificate.KEY.toString());
            }
            // The ports of the services use the JDK's TLS, as on a system without BoringSSL.
            settings.merge("ANVIL_JAVA_OPTS", " -Dio.netty.handler.ssl.noOpenSsl=true", String::concat);
        }
        return settings;
    }

    private static void defineBrokers(Target target) {
        try (GatewayConnection server = target.connect()) {
            Map.of("kafka", "topic", "nats", "subject", "amqp", "exchange").forEach((type, destination) -> {
                Setting.Builder broker = Setting.newBuilder()
                        .setName(type + "/slow")
                        .putFields("servers", target.slowServer().getAuthority())
                        .putFields(destination, "events");
                var _ = server.administration()
                        .settings()
                        .putSetting(PutSettingRequest.newBuilder()
                                .setSetting(broker)
                                .build());
            });
        }
    }

    private static SigV4 otherUser(Target target) {
        SigV4 admin = target.credentials();
        try (GatewayConnection server = target.connect()) {
            UserWithSecret user = server.administration()
                    .users()
                    .createUser(CreateUserRequest.newBuilder()
                            .setTenant("default")
                            .setName("well-behaved")
                            .setAdminRole(AdminRole.ADMIN_ROLE_NONE)
                            .addPolicies(ShortPolicies.message(ShortPolicy.parse("*|*")))
                            .build());
            var _ = server.administration()
                    .replication()
                    .putReplication(PutReplicationRequest.newBuilder()
                            .setBucket(Target.REPLICATED_BUCKET)
                            .setTarget(Replications.target(
                                    Target.REPLICATED_BUCKET,
                                    target.slowServer(),
                                    admin.region(),
                                    "access",
                                    "secret-key"))
                            .build());
            URI replica = target.slowServer().resolve("/" + Target.REPLICATED_BUCKET);
            var _ = server.administration()
                    .replication()
                    .putReplicationTarget(TenantReplicationTarget.newBuilder()
                            .setTenant("default")
                            .setName(ChangingReplications.DESTINATION)
                            .setTarget(Replications.target(
                                    ChangingReplications.DESTINATION, replica, admin.region(), "access", "secret-key"))
                            .build());
            return new SigV4(admin.endpoint(), user.getUser().getClientId(), user.getClientSecret(), admin.region());
        }
    }

    static void prepare(S3Client s3) {
        s3.createBucket(create -> create.bucket(WellBehavedClient.BUCKET));
        s3.createBucket(create -> create.bucket(Target.PUBLIC_BUCKET));
        s3.deletePublicAccessBlock(delete -> delete.bucket(Target.PUBLIC_BUCKET));
        s3.putBucketPolicy(put -> put.bucket(Target.PUBLIC_BUCKET).policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
                "Action": "s3:GetObject", "Resource": "arn:aws:s3:::public/*"}]}"""));
        s3.putBucketWebsite(put -> put.bucket(Target.PUBLIC_BUCKET)
                .websiteConfiguration(website -> website.indexDocument(index -> index.suffix("index.html"))
                        .errorDocument(error -> error.key(Target.LARGE_OBJECT))));
        for (String bucket : List.of(Target.REPLICATED_BUCKET, ChangingReplications.BUCKET)) {
            s3.createBucket(create -> create.bucket(bucket));
            s3.putBucketVersioning(put -> put.bucket(bucket)
                    .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
        }
        List<QueueConfiguration> rules = Stream.of("webhook", "kafka", "nats", "amqp")
                .map(type -> QueueConfiguration.builder()
                        .queueArn("arn:minio:sqs::slow:" + type)
                        .events(Event.S3_OBJECT_CREATED)
                        .build())
                .toList();
        s3.putBucketNotificationConfiguration(put -> put.bucket(Target.REPLICATED_BUCKET)
                .notificationConfiguration(events -> events.queueConfigurations(rules)));
        s3.putObject(put -> put.bucket(Target.PUBLIC_BUCKET).key(Target.SMALL_OBJECT), RequestBody.fromString("small"));
        s3.putObject(
                put -> put.bucket(Target.PUBLIC_BUCKET).key(Target.LARGE_OBJECT),
                RequestBody.fromBytes(new byte[LARGE]));
    }

    void close() throws IOException {
        proxy.ifPresent(RunningProxy::close);
        process.close();
        slowServer.close();
    }

    /** For a process that may not react any more. */
    void kill() throws IOException {
        process.kill();
        close();
    }

    ProcessHandle handle() {
        return process.process().process().toHandle();
    }

    /** Returns the log lines with the level ERROR. */
    List<String> errors() {
        return process.log().lines().filter(line -> line.contains(" ERROR ")).toList();
    }

    /** With TLS, programs on this machine can also use the shared port without it. */
    List<URI> portsOfClients() {
        return Stream.of(target.s3(), target.api(), process.apiEndpoint())
                .distinct()
                .toList();
    }

    /** Returns an SDK client with its default retries, which neither sends nor verifies checksums. */
    S3Client wellBehavedClient(URI port) {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder();
        if (Target.usesTls(port)) {
            http.tlsTrustManagersProvider(() -> SuiteCertificate.MANAGERS.getTrustManagers());
        }
        return S3Client.builder()
                .endpointOverride(port)
                .region(Region.of(wellBehaved.region()))
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .httpClientBuilder(defaults -> new UnsignedPayloadClient(
                        http.buildWithDefaults(defaults),
                        new SigV4(port, wellBehaved.keyId(), wellBehaved.secret(), wellBehaved.region())))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .forcePathStyle(true)
                .overrideConfiguration(configuration -> configuration.apiCallTimeout(TIMEOUT))
                .build();
    }
}
