package dev.anvil.gateway.protocol.http;

import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.api.v1.ListBucketsResponse;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.cache.RoleLookup;
import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.memory.KeptRequests;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.gateway.memory.MemoryRegions;
import dev.anvil.gateway.memory.MemoryTenants;
import dev.anvil.gateway.protocol.http.server.S3Listener;
import dev.anvil.gateway.protocol.s3.Dispatcher;
import dev.anvil.gateway.protocol.s3.HandlerTable;
import dev.anvil.gateway.protocol.s3.RequestForwarder;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.logging.AccessLogCollector;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.gateway.security.admission.LoadRefusals;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.identityprovider.AccountOidcProviderSource;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.memory.MemoryBudget;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/** A gateway with its real HTTP and gRPC servers and a store in memory. */
public final class TestGateway implements AutoCloseable {
    static final String DOMAIN = "s3.test.anvil";
    static final String WEBSITE_DOMAIN = "sites.test.anvil";
    static final int MAX_CALL_BYTES = 64 << 10;
    private static final Context.Key<Boolean> USES_TLS = Context.key("test-uses-tls");

    private final ConfigurableApplicationContext context;
    private final MemoryStore store;

    private TestGateway(ConfigurableApplicationContext context) {
        this.context = context;
        this.store = context.getBean(MemoryStore.class);
    }

    public static TestGateway start(String... more) {
        return startIn(MemoryStore.REGION, more);
    }

    static TestGateway startIn(RegionName region, String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.config.name=gateway",
                "--anvil.cluster-secret=0123456789abcdef0123456789abcdef",
                "--anvil.cluster-tls=false",
                "--anvil.own-region=" + region,
                "--jwt.secret=0123456789abcdef",
                "--anvil.gateway.s3-address=127.0.0.1:0",
                "--anvil.gateway.api-address=127.0.0.1:0",
                "--anvil.s3-domain=" + DOMAIN,
                "--anvil.website-domain=" + WEBSITE_DOMAIN,
                "--anvil.allowed-local-hosts=127.0.0.1",
                "--server.address=127.0.0.1",
                "--server.port=0"));
        arguments.addAll(List.of(more));
        return new TestGateway(SpringApplication.run(Application.class, arguments.toArray(String[]::new)));
    }

    MemoryStore store() {
        return store;
    }

    void setCatalogueFull(boolean full) {
        context.getBean(ReachableCatalogue.class).full = full;
    }

    public int s3Port() {
        return context.getBean(S3Listener.class).port();
    }

    public int apiPort() {
        return context.getBean(GrpcServerLifecycle.class).getPort();
    }

    Admission admission() {
        return context.getBean(Admission.class);
    }

    LoadRefusals refusals() {
        return context.getBean(LoadRefusals.class);
    }

    MeterRegistry meters() {
        return context.getBean(MeterRegistry.class);
    }

    int managementPort() {
        return Integer.parseInt(context.getEnvironment().getRequiredProperty("local.server.port"));
    }

    @Override
    public void close() {
        context.close();
    }

    // Without a stereotype, so that the component scan of the real application does not find it.
    @EnableAutoConfiguration
    @ComponentScan(
            basePackages = {
                "dev.anvil.gateway.protocol.http",
                "dev.anvil.gateway.protocol.sts",
                "dev.anvil.gateway.security.identityprovider",
                "dev.anvil.gateway.backend.outbound",
                "dev.anvil.gateway.protocol.s3.cors",
                "dev.anvil.gateway.protocol.s3.form",
                "dev.anvil.gateway.protocol.region"
            })
    static class Application {
        @Bean
        MemoryStore memoryStore() {
            return new MemoryStore();
        }

        @Bean
        CredentialLookup credentialDirectory(MemoryStore store) {
            return store::findCredential;
        }

        @Bean
        RoleLookup roleDirectory(MemoryStore store) {
            return store.roles::find;
        }

        @Bean
        RoleSource roleSource(MemoryStore store) {
            return store.roles;
        }

        @Bean
        TenantSource tenants() {
            return new MemoryTenants("globex");
        }

        @Bean
        IdentityCatalogue identityCatalogue() {
            return new NoIdentities();
        }

        /** Each use reads the settings again. */
        @Bean
        StoredSettingCache storedSettings(MemoryStore store) {
            AtomicLong nanos = new AtomicLong();
            return MemoryMetadata.settings(
                    () -> List.copyOf(store.settings),
                    () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos()));
        }

        @Bean
        AccountOidcProviderSource identityProviders(MemoryStore store) {
            return arn -> Optional.ofNullable(store.identityProviders.get(arn));
        }

        @Bean
        BucketLookup bucketDirectory(MemoryStore store) {
            return store::findBucket;
        }

        @Bean
        AccessLogCollector accessLogs(RegionName region, MemoryBudget memory) {
            return new AccessLogCollector(region, InstantSource.system(), memory);
        }

        @Bean
        KeptRequests recentRequests() {
            return new KeptRequests();
        }

        @Bean
        Authorizer authorizer() {
            return new Authorizer();
        }

        @Bean
        S3RequestAuthorizer access(Authorizer authorizer) {
            return new S3RequestAuthorizer(authorizer);
        }

        @Bean
        HandlerTable handlerTable(List<S3OperationProvider> sources) {
            return new HandlerTable(sources);
        }

        @Bean
        Dispatcher dispatcher(
                HandlerTable handlers,
                BucketLookup buckets,
                S3RequestAuthorizer authorizer,
                ListingLimiter listings,
                ObjectProvider<RequestForwarder> forwarders) {
            return new Dispatcher(
                    handlers,
                    buckets,
                    authorizer,
                    listings,
                    List.of(),
                    forwarders.stream().toList());
        }

        @Bean
        RegionDirectory regionDirectory(MemoryStore store) {
            return new MemoryRegions(store.regions);
        }

        @Bean
        ClientFacingGrpcServices publicServices() {
            return new ClientFacingGrpcServices(List.of("anvil.v1."));
        }

        @Bean
        GrpcCallSizeLimits callSizes() {
            return _ -> MAX_CALL_BYTES;
        }

        @Bean
        @GlobalServerInterceptor
        ServerInterceptor tlsDetector() {
            return new ServerInterceptor() {
                @Override
                public <Q, A> ServerCall.Listener<Q> interceptCall(
                        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                    boolean usesTls = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null;
                    return Contexts.interceptCall(Context.current().withValue(USES_TLS, usesTls), call, headers, next);
                }
            };
        }

        /** Returns the token of the request, and reports in {@code may_create} whether the call used TLS. */
        @Bean
        BucketServiceGrpc.BucketServiceImplBase bucketService() {
            return new BucketServiceGrpc.BucketServiceImplBase() {
                @Override
                public void listBuckets(ListBucketsRequest request, StreamObserver<ListBucketsResponse> answers) {
                    answers.onNext(ListBucketsResponse.newBuilder()
                            .setNextPageToken(request.getPageToken())
                            .setMayCreate(Boolean.TRUE.equals(USES_TLS.get()))
                            .build());
                    answers.onCompleted();
                }
            };
        }

        @Bean
        ExpectedCatalogue expectedCatalogue() {
            return new ExpectedCatalogue();
        }

        @Bean
        ReachableCatalogue catalogueAvailability() {
            return new ReachableCatalogue();
        }
    }

    static final class ReachableCatalogue implements CatalogueAvailability {
        private volatile boolean full;

        @Override
        public Optional<String> problem() {
            return Optional.empty();
        }

        @Override
        public boolean isWrong() {
            return false;
        }

        @Override
        public boolean isFull() {
            return full;
        }
    }
}
