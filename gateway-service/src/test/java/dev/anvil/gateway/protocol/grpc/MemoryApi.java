package dev.anvil.gateway.protocol.grpc;

import static dev.anvil.gateway.memory.LargeMemory.withPermits;

import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.ListRegionsResponse;
import dev.anvil.admin.v1.Region;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.gateway.admin.MemoryAdministration;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Action;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Identity;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Result;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.memory.KeptRequests;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.operation.object.ObjectCopy;
import dev.anvil.gateway.operation.object.ObjectDelete;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.protocol.http.ClientAddressResolver;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.gateway.security.admission.UserRateLimiter;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.TenantId;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.request.RequestIdServerInterceptor;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The public API on a store in memory, with all its interceptors. */
public final class MemoryApi implements AutoCloseable {
    public static final TenantId TENANT = TenantId.parse("11111111-2222-3333-4444-555555555555");

    final MeterRegistry meters = new SimpleMeterRegistry();
    final MemoryGateway gateway = new MemoryGateway();
    public final Map<String, Credential> credentials = new HashMap<>();
    final AccessTokenCodec tokens =
            new AccessTokenCodec(() -> List.of(AccessTokenSigningKey.of("0123456789abcdef")), gateway.clock);
    final Admission admission =
            new Admission(withPermits(3), 1_000, Duration.ofMillis(50), MinRate.NONE, System::nanoTime);
    public final RecordedActions identities = new RecordedActions();
    final KeptRequests recent = new KeptRequests();
    volatile String regionEndpoint = "";
    private final Server server;
    private final Server metadata;
    public final ManagedChannel channel;
    private final ManagedChannel metadataChannel;

    public MemoryApi() {
        metadata = started(InProcessServerBuilder.forName("metadata-" + System.identityHashCode(this))
                .addService(new RegionCatalogueGrpc.RegionCatalogueImplBase() {
                    @Override
                    public void listRegions(ListRegionsRequest request, StreamObserver<ListRegionsResponse> observer) {
                        observer.onNext(ListRegionsResponse.newBuilder()
                                .addRegions(
                                        Region.newBuilder().setName("eu-west-1").setEndpoint(regionEndpoint))
                                .build());
                        observer.onCompleted();
                    }
                })
                .addService(new RecentTrafficGrpc.RecentTrafficImplBase() {
                    /** Answers with the tenant that was asked for. */
                    @Override
                    public void findRequests(
                            FindRequestsRequest request, StreamObserver<ListRequestsResponse> observer) {
                        ListRequestsResponse.Builder response = ListRequestsResponse.newBuilder();
                        response.addRequestsBuilder().setTenant(request.getTenantId());
                        observer.onNext(response.build());
                        observer.onCompleted();
                    }
                })
                .addService(new TenantCatalogueGrpc.TenantCatalogueImplBase() {
                    @Override
                    public void getTenant(GetTenantRequest request, StreamObserver<Tenant> observer) {
                        observer.onNext(Tenant.newBuilder()
                                .setTenantId(TENANT.toString())
                                .setName(request.getName())
                                .setAccountId("123456789012")
                                .build());
                        observer.onCompleted();
                    }
                })
                .build());
        metadataChannel = InProcessChannelBuilder.forName("metadata-" + System.identityHashCode(this))
                .build();
        CredentialLookup directory = id -> Optional.ofNullable(credentials.get(id));
        Authorizer authorizer = gateway.part(Authorizer.class);
        AuthorizingBucketLookup buckets =
                new AuthorizingBucketLookup(gateway.buckets, authorizer, MemoryGateway.REGION);
        StaleBucketRetry retry = gateway.part(StaleBucketRetry.class);
        InvalidationListeners listeners = new InvalidationListeners(List.of());
        server = started(InProcessServerBuilder.forName("api-" + System.identityHashCode(this))
                .addService(new AccessTokenGrpcService(tokens, directory, MemoryGateway.accessKeys(directory)))
                .addService(new BucketGrpcService(
                        gateway.buckets, buckets, authorizer, listeners, gateway.usage, MemoryGateway.REGION))
                .addService(PutObjectRequestMarshaller.in(new ObjectGrpcService(
                                buckets,
                                gateway.part(ObjectPut.class),
                                gateway.part(ObjectGet.class),
                                gateway.part(ObjectCopy.class),
                                gateway.part(ObjectDelete.class),
                                gateway.part(MultipartPut.class),
                                gateway.objects,
                                gateway.uploads,
                                retry,
                                gateway.blocks,
                                admission,
                                gateway.part(ListingLimiter.class))
                        .bindService()))
                .addService(new RecentRequestsGrpcService(metadataChannel))
                .addServices(MemoryAdministration.services(gateway, metadataChannel, directory, identities))
                .intercept(new GrpcAdmissionInterceptor(admission))
                .intercept(new BearerInterceptor(
                        tokens,
                        directory,
                        MemoryGateway.accessKeys(directory),
                        new UserRateLimiter(0, System::nanoTime),
                        new ClientAddressResolver(List.of()),
                        gateway.clock))
                .intercept(new LoopbackAddress())
                .intercept(new GrpcAccessLog(meters, recent))
                .intercept(new RequestIdServerInterceptor(new ClientFacingGrpcServices(PublicGrpcServices.PREFIXES)))
                .build());
        channel = InProcessChannelBuilder.forName("api-" + System.identityHashCode(this))
                .build();
    }

    /** Returns a channel whose calls carry a token of this access key. */
    public Channel channelOf(String clientId, String... scopes) {
        Metadata headers = new Metadata();
        headers.put(BearerInterceptor.AUTHORIZATION, "Bearer " + tokenOf(clientId, List.of(scopes)));
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Runs an operation as if it were a part of a call. */
    public static void runAs(ApiCaller caller, Runnable operation) {
        Context.current().withValue(ApiCaller.KEY, caller).run(operation);
    }

    /** Calls within the process have no IP address, so this sets that of the local machine. */
    private static final class LoopbackAddress implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            Attributes attributes = call.getAttributes().toBuilder()
                    .set(
                            Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 50_000))
                    .build();
            return next.startCall(
                    new SimpleForwardingServerCall<>(call) {
                        @Override
                        public Attributes getAttributes() {
                            return attributes;
                        }
                    },
                    headers);
        }
    }

    /** Records the actions of IAM and has one OpenID Connect provider. */
    public static final class RecordedActions implements IdentityCatalogue {
        public final List<Action> actions = new ArrayList<>();
        /** Whether there is a user "web" with the path "/minio/", and all actions fail because something exists. */
        public boolean exists;

        @Override
        public Result execute(Action action) {
            actions.add(action);
            if (exists) {
                return new Result("", IamErrorCode.ENTITY_ALREADY_EXISTS, "it exists");
            }
            return new Result(
                    "<OpenIDConnectProviderList><member><Arn>first</Arn></member></OpenIDConnectProviderList>",
                    null,
                    "");
        }

        @Override
        public Optional<Identity> find(TenantId account, Kind kind, String name) {
            return exists
                    ? Optional.of(new Identity(
                            "arn:aws:iam::123456789012:user/minio/web",
                            new PrincipalPolicies(List.of(), null),
                            List.of(),
                            ""))
                    : Optional.empty();
        }

        @Override
        public boolean isReferencedByPolicies(TenantId account, String name) {
            return false;
        }

        @Override
        public Optional<String> policy(TenantId account, String arn, String version) {
            return Optional.empty();
        }
    }

    private static Server started(Server server) {
        try {
            return server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the token that a sign-in with this access key would return. */
    String tokenOf(String clientId, List<String> scopes) {
        Credential credential = Objects.requireNonNull(credentials.get(clientId));
        return tokens.issue(
                clientId, credential.user().toString(), credential.secrets().getFirst(), scopes, "");
    }

    @Override
    public void close() {
        channel.shutdownNow();
        metadataChannel.shutdownNow();
        server.shutdownNow();
        metadata.shutdownNow();
        gateway.close();
    }
}
