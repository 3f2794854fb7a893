package dev.anvil.cli.minio;

import dev.anvil.cli.connection.S3Profile;
import dev.anvil.client.CaFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.io.LimitedInputStream;
import dev.anvil.s3.xml.UrlEncoding;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.endpoints.Endpoint;
import software.amazon.awssdk.http.Abortable;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.http.auth.aws.scheme.AwsV4AuthScheme;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignRequest;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignedRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.IdentityProvider;
import software.amazon.awssdk.identity.spi.IdentityProviders;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.DelegatingS3Client;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointParams;
import software.amazon.awssdk.services.s3.endpoints.S3EndpointProvider;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Request;

/** MinIO or Anvil, with the clients of AWS's SDK for it. Their failures are thrown as {@link CommandFailure}. */
final class S3Store implements AutoCloseable {
    /** An error response of the store. */
    static final class RefusedException extends CommandFailure {
        private final SdkHttpResponse response;

        RefusedException(String message, S3Exception cause) {
            super(message, cause);
            this.response = cause.awsErrorDetails().sdkHttpResponse();
        }

        int status() {
            return response.statusCode();
        }

        Optional<String> header(String name) {
            return response.firstMatchingHeader(name);
        }
    }

    static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final int MAX_DOCUMENT_BYTES = 64 << 20;
    private static final int MAX_ATTEMPTS = 6;

    /**
     * The SDK's models of listings and settings would silently drop the extensions of MinIO. These documents are
     * therefore transferred like an object with this key, which {@link KeyRemover} removes from the path.
     */
    private static final String NO_KEY = UUID.randomUUID().toString();

    private final S3Profile profile;
    private final SdkHttpClient http;
    private final S3Client client;
    private final S3Client uploads;

    S3Store(S3Profile profile, int connections) {
        this.profile = profile;
        CaFile caFile = profile.caFile();
        this.http = Apache5HttpClient.builder()
                .maxConnections(connections)
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(TIMEOUT)
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useEnvironmentVariableValues(false)
                        .build())
                .tlsTrustManagersProvider(caFile == null ? null : caFile::trustManagers)
                .build();
        this.client = new ExplainingClient(builder(MAX_ATTEMPTS));
        this.uploads = new ExplainingClient(builder(1).putAuthScheme(new UnsignedContent()));
    }

    private S3ClientBuilder builder(int attempts) {
        RetryStrategy retries = AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(attempts)
                .backoffStrategy(BackoffStrategy.exponentialDelayHalfJitter(FIRST_PAUSE, TIMEOUT))
                .circuitBreakerEnabled(false)
                .build();
        return S3Client.builder()
                // With a slash at the end of the address, the SDK would drop a slash at the beginning of a key.
                .endpointOverride(URI.create(profile.endpoint().getScheme() + "://"
                        + profile.endpoint().getRawAuthority()))
                .endpointProvider(S3Store::endpoint)
                .region(Region.of(profile.region()))
                .serviceConfiguration(s3 -> s3.pathStyleAccessEnabled(true).expectContinueEnabled(false))
                .credentialsProvider(profile::credentials)
                // The checksums of the originals are sent.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(settings -> settings.retryStrategy(retries)
                        // The settings in ~/.aws are meant for other stores.
                        .defaultProfileFile(ProfileFile.aggregator().build())
                        .addExecutionInterceptor(new KeyRemover())
                        .addExecutionInterceptor(new AnswerLimit()))
                .httpClient(http);
    }

    /**
     * Puts every bucket into the path. The rules of the SDK would choose another host for a name that ends with
     * {@code --x-s3}, and fail if the environment asks for the FIPS or dual-stack endpoints of AWS.
     */
    private static CompletableFuture<Endpoint> endpoint(S3EndpointParams request) {
        String path = request.bucket() == null ? "" : "/" + UrlEncoding.encode(request.bucket());
        return S3EndpointProvider.defaultProvider()
                .resolveEndpoint(plain -> plain.region(request.region()).endpoint(request.endpoint() + path));
    }

    S3Client client() {
        return client;
    }

    /** Returns the client for content that can be read only once. It does not repeat requests. */
    S3Client uploads() {
        return uploads;
    }

    /** Calls the admin API of MinIO, whose paths look like those of objects. */
    ResponseBytes<?> admin(String call, Map<String, String> parameters) {
        return client.getObjectAsBytes(get ->
                get.bucket("minio").key("admin/v3/" + call + "/" + NO_KEY).overrideConfiguration(query(parameters)));
    }

    /** Returns a listing or a setting of a bucket as the store has sent it. */
    String document(String bucket, Map<String, String> parameters) {
        ResponseBytes<?> document =
                client.getObjectAsBytes(get -> get.bucket(bucket).key(NO_KEY).overrideConfiguration(query(parameters)));
        return new String(document.asByteArrayUnsafe(), StandardCharsets.UTF_8);
    }

    Optional<String> setting(String bucket, String name) {
        return find(() -> document(bucket, Map.of(name, "")));
    }

    void putSetting(String bucket, String name, String document) {
        client.putObject(
                put -> put.bucket(bucket).key(NO_KEY).overrideConfiguration(query(Map.of(name, ""))),
                RequestBody.fromString(document));
    }

    void deleteSetting(String bucket, String name) {
        client.deleteObject(delete -> delete.bucket(bucket).key(NO_KEY).overrideConfiguration(query(Map.of(name, ""))));
    }

    private static Consumer<AwsRequestOverrideConfiguration.Builder> query(Map<String, String> parameters) {
        return request -> parameters.forEach(request::putRawQueryParameter);
    }

    /** Returns the response, or empty if the resource does not exist. */
    static <T> Optional<T> find(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (RefusedException e) {
            if (e.status() == HttpStatusCode.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void close() {
        client.close();
        uploads.close();
        http.close();
    }

    @Override
    public String toString() {
        return profile.endpoint().toString();
    }

    /** For an answer that is read into memory. */
    static InputStream limited(InputStream document) {
        return new LimitedInputStream(document, MAX_DOCUMENT_BYTES, () -> {
            // Closing the stream would read the rest.
            if (document instanceof Abortable connection) {
                connection.abort();
            }
            return new CommandFailure("a document of the store is longer than " + MAX_DOCUMENT_BYTES + " bytes");
        });
    }

    private static final class AnswerLimit implements ExecutionInterceptor {
        @Override
        public Optional<InputStream> modifyHttpResponseContent(
                Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
            boolean isObject = context.request() instanceof GetObjectRequest get
                    && !get.key().endsWith(NO_KEY)
                    && context.httpResponse().isSuccessful();
            return isObject ? context.responseBody() : context.responseBody().map(S3Store::limited);
        }
    }

    private static final class KeyRemover implements ExecutionInterceptor {
        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
            SdkHttpRequest request = context.httpRequest();
            return request.copy(copy -> copy.encodedPath(request.encodedPath().replace("/" + NO_KEY, "")));
        }
    }

    /** The messages of the SDK do not say which of the two stores has failed. */
    private final class ExplainingClient extends DelegatingS3Client {
        ExplainingClient(S3ClientBuilder builder) {
            super(builder.build());
        }

        @Override
        protected <T extends S3Request, R> R invokeOperation(T request, Function<T, R> operation) {
            try {
                return operation.apply(request);
            } catch (S3Exception e) {
                String code = e.statusCode() + " "
                        + Objects.toString(e.awsErrorDetails().errorCode(), "");
                String bucket = request.getValueForField("Bucket", String.class).orElse("");
                String reason = Objects.toString(e.awsErrorDetails().errorMessage(), "");
                throw new RefusedException(
                        code + " from " + profile.endpoint().getRawAuthority() + "/" + bucket + ": " + reason, e);
            } catch (SdkException | UncheckedIOException e) {
                String reason = FailureMessage.of(Objects.requireNonNullElse(e.getCause(), e));
                throw new CommandFailure(profile.endpoint() + " cannot be reached, or is no S3 store: " + reason, e);
            }
        }
    }

    /**
     * Hides the content from the signer. Without TLS the SDK would hash all of it whatever its settings say, although
     * the import compares the entity tags.
     */
    private static final class UnsignedContent implements AwsV4AuthScheme, AwsV4HttpSigner {
        private final AwsV4HttpSigner signer = AwsV4HttpSigner.create();

        @Override
        public String schemeId() {
            return SCHEME_ID;
        }

        @Override
        public IdentityProvider<AwsCredentialsIdentity> identityProvider(IdentityProviders providers) {
            return providers.identityProvider(AwsCredentialsIdentity.class);
        }

        @Override
        public AwsV4HttpSigner signer() {
            return this;
        }

        @Override
        public SignedRequest sign(SignRequest<? extends AwsCredentialsIdentity> request) {
            return signer.sign(request.toBuilder()
                            .payload(null)
                            .putProperty(PAYLOAD_SIGNING_ENABLED, false)
                            .putProperty(CHUNK_ENCODING_ENABLED, false)
                            .build())
                    .copy(signed -> request.payload().ifPresent(signed::payload));
        }

        @Override
        public CompletableFuture<AsyncSignedRequest> signAsync(
                AsyncSignRequest<? extends AwsCredentialsIdentity> request) {
            return signer.signAsync(request);
        }
    }
}
