package dev.anvil.gateway.protocol.grpc;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.operation.object.ObjectCopy;
import dev.anvil.gateway.operation.object.ObjectDelete;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.credential.LiveSecrets;
import io.grpc.BindableService;
import io.grpc.netty.NettyServerBuilder;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.ServerBuilderCustomizer;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AccessTokenSettings.class)
class ApiConfiguration {
    @Bean
    ClientFacingGrpcServices publicServices() {
        return new ClientFacingGrpcServices(PublicGrpcServices.WITHOUT_CLUSTER_SECRET);
    }

    @Bean
    GrpcCallSizeLimits grpcCallSizeLimits() {
        return PublicGrpcServices::maxBytes;
    }

    @Bean
    AccessTokenCodec accessTokens(
            AccessTokenSettings settings, ObjectProvider<LiveSecrets> secrets, InstantSource clock) {
        return new AccessTokenCodec(
                LiveSecrets.keys(secrets, LiveSecrets::tokens, AccessTokenSigningKey::of, settings.keys()), clock);
    }

    @Bean
    ServerBuilderCustomizer<NettyServerBuilder> uploadRateTracerCustomizer() {
        return builder -> builder.addStreamTracerFactory(SlowUploadStreamTracer.FACTORY);
    }

    @Bean
    BindableService objectGrpcService(
            AuthorizingBucketLookup buckets,
            ObjectPut puts,
            ObjectGet gets,
            ObjectCopy copies,
            ObjectDelete deletes,
            MultipartPut multipart,
            ObjectCatalogue objects,
            UploadCatalogue uploads,
            StaleBucketRetry retry,
            BodyBufferPool buffers,
            Admission admission,
            ListingLimiter listings) {
        ObjectGrpcService service = new ObjectGrpcService(
                buckets, puts, gets, copies, deletes, multipart, objects, uploads, retry, buffers, admission, listings);
        return () -> PutObjectRequestMarshaller.in(service.bindService());
    }
}
