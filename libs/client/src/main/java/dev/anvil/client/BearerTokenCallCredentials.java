package dev.anvil.client;

import dev.anvil.api.v1.GetAccessTokenResponse;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds an access token to every call. It is fetched for the first call, and renewed after half of its lifetime or after
 * a refusal, which a rotation of the signing secret causes.
 */
final class BearerTokenCallCredentials extends CallCredentials implements ClientInterceptor {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final Supplier<GetAccessTokenResponse> tokenSource;
    private volatile @Nullable GetAccessTokenResponse token;
    private long fetchedNanos;

    BearerTokenCallCredentials(Supplier<GetAccessTokenResponse> tokenSource) {
        this.tokenSource = tokenSource;
    }

    @Override
    public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier applier) {
        executor.execute(() -> {
            try {
                Metadata headers = new Metadata();
                headers.put(AUTHORIZATION, "Bearer " + token());
                applier.apply(headers);
            } catch (StatusRuntimeException e) {
                applier.fail(e.getStatus());
            } catch (RuntimeException e) {
                applier.fail(Status.UNAUTHENTICATED
                        .withDescription("no access token")
                        .withCause(e));
            }
        });
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(ClientCall.Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                if (status.getCode() == Status.Code.UNAUTHENTICATED) {
                                    token = null;
                                }
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private synchronized String token() {
        GetAccessTokenResponse current = token;
        if (current == null
                || System.nanoTime() - fetchedNanos > TimeUnit.SECONDS.toNanos(current.getExpiresIn()) / 2) {
            fetchedNanos = System.nanoTime();
            current = tokenSource.get();
            token = current;
        }
        return current.getAccessToken();
    }
}
