package dev.anvil.metadata.rpc;

import dev.anvil.catalogue.peer.CatalogueHeader;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.ServedCatalogue;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
import dev.anvil.metadata.v1.InvalidationsGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.log.LogRateLimiter;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusException;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.grpc.server.GlobalServerInterceptor;

/**
 * Refuses the calls that are meant for another catalogue (docs/PROTOCOL.md, rule OWNER). That includes reads: an empty
 * catalogue would tell clients that their objects do not exist, and workers that all shards are garbage.
 */
@RegionalComponent
@GlobalServerInterceptor
final class WrongCatalogueInterceptor implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(WrongCatalogueInterceptor.class);

    /** The question for the catalogue itself, and the reads with which an operator signs in to see the finding. */
    private static final Set<String> ALWAYS_ANSWERED = Stream.<MethodDescriptor<?, ?>>of(
                    BlobCatalogueGrpc.getDescribeCatalogueMethod(),
                    UserCatalogueGrpc.getLookUpCredentialMethod(),
                    TenantCatalogueGrpc.getFindTenantsMethod(),
                    IdentityCatalogueGrpc.getLookUpIdentityMethod(),
                    IdentityCatalogueGrpc.getLookUpRoleMethod(),
                    InvalidationsGrpc.getWatchInvalidationsMethod())
            .map(MethodDescriptor::getFullMethodName)
            .collect(Collectors.toUnmodifiableSet());

    private final ServedCatalogue served;
    private final LogRateLimiter logged;

    WrongCatalogueInterceptor(ServedCatalogue served, InstantSource clock) {
        this.served = served;
        this.logged = new LogRateLimiter(clock);
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        Optional<ServiceFailure> refusal = served.refusal(CatalogueHeader.read(headers));
        if (refusal.isEmpty()
                || ALWAYS_ANSWERED.contains(call.getMethodDescriptor().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        if (refusal.get().is(RefusalReason.WRONG_CATALOGUE) && logged.tryAcquire("refusal")) {
            LOG.error(
                    "Calls are refused; check REGIONAL_DATABASE_URL: {}",
                    refusal.get().message());
        }
        StatusException status = GrpcStatusConverter.toStatus(refusal.get());
        call.close(status.getStatus(), Objects.requireNonNullElseGet(status.getTrailers(), Metadata::new));
        return new ServerCall.Listener<>() {};
    }
}
