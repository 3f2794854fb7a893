package dev.anvil.console.peer;

import dev.anvil.console.session.ConsoleSession;
import dev.anvil.console.session.Credentials;
import dev.anvil.model.PointInTime;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.AwsRequest;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.s3.DelegatingS3Client;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.S3Request;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** S3 with the credentials of the signed-in person. All sessions share the connections. */
@Component
public final class S3ClientFactory {
    private final S3Client shared;
    private final S3Presigner presigner;

    S3ClientFactory(S3Client shared, S3Presigner presigner) {
        this.shared = shared;
        this.presigner = presigner;
    }

    /** Returns a client for one request to the console. It must not be closed. */
    public S3Client as(ConsoleSession session) {
        return at(session, null);
    }

    /**
     * Returns a client that reads buckets as they were at a point in time.
     *
     * @param point null for the present
     */
    public S3Client at(ConsoleSession session, @Nullable PointInTime point) {
        return new SignedClient(shared, provider(session), point);
    }

    /** Returns a link with which anybody can read the object until it expires. */
    public String link(ConsoleSession session, GetObjectRequest object, Duration lifetime) {
        GetObjectRequest signed = object.toBuilder()
                .overrideConfiguration(settings -> settings.credentialsProvider(provider(session)))
                .build();
        return presigner
                .presignGetObject(request -> request.getObjectRequest(signed).signatureDuration(lifetime))
                .url()
                .toString();
    }

    private static AwsCredentialsProvider provider(ConsoleSession session) {
        return StaticCredentialsProvider.create(credentials(session));
    }

    static AwsCredentials credentials(ConsoleSession session) {
        Credentials credentials = session.credentials();
        return credentials
                .sessionToken()
                .<AwsCredentials>map(token ->
                        AwsSessionCredentials.create(credentials.accessKeyId(), credentials.secretAccessKey(), token))
                .orElseGet(() -> AwsBasicCredentials.create(credentials.accessKeyId(), credentials.secretAccessKey()));
    }

    private static final class SignedClient extends DelegatingS3Client {
        private final AwsCredentialsProvider credentials;
        private final @Nullable PointInTime point;

        SignedClient(S3Client shared, AwsCredentialsProvider credentials, @Nullable PointInTime point) {
            super(shared);
            this.credentials = credentials;
            this.point = point;
        }

        @Override
        @SuppressWarnings("unchecked")
        protected <T extends S3Request, R> R invokeOperation(T request, Function<T, R> operation) {
            AwsRequestOverrideConfiguration.Builder settings = request.overrideConfiguration()
                    .map(AwsRequestOverrideConfiguration::toBuilder)
                    .orElseGet(AwsRequestOverrideConfiguration::builder);
            settings.credentialsProvider(credentials);
            if (point != null) {
                settings.putHeader("x-anvil-at", point.toString());
            }
            return operation.apply((T) withEncodedKeys(request)
                    .overrideConfiguration(settings.build())
                    .build());
        }

        /** XML cannot represent all keys, so a single file could make its folder unreadable. The SDK decodes them. */
        private static AwsRequest.Builder withEncodedKeys(S3Request request) {
            return switch (request) {
                case ListObjectsV2Request list -> list.toBuilder().encodingType(EncodingType.URL);
                case ListObjectVersionsRequest list -> list.toBuilder().encodingType(EncodingType.URL);
                default -> request.toBuilder();
            };
        }
    }
}
