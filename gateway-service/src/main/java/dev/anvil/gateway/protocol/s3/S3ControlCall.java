package dev.anvil.gateway.protocol.s3;

import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.PercentDecoder;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request to S3 Control, an API that is signed like S3. Its clients put their account before the host name, so the
 * address could also be that of an object. Only they send {@value #ACCOUNT_HEADER}, which a signature must cover.
 *
 * @param bucket the name in the ARN, which may be invalid
 */
public record S3ControlCall(S3Operation operation, String bucket) {
    public static final String ACCOUNT_HEADER = "x-amz-account-id";

    private static final String API_PATH = "/v20180820/";
    private static final String TAGS_PATH = API_PATH + "tags/";

    public static boolean matches(String rawPath, RequestHeaders headers) {
        return rawPath.startsWith(API_PATH) && headers.contains(ACCOUNT_HEADER);
    }

    /** Returns empty for requests to S3, and refuses the operations of S3 Control that Anvil does not have. */
    public static Optional<S3ControlCall> of(String method, String rawPath, RequestHeaders headers) {
        if (!matches(rawPath, headers)) {
            return Optional.empty();
        }
        S3Operation operation = Stream.of(S3Operation.values())
                .filter(candidate -> candidate.isOfS3Control()
                        && candidate.method().name().equals(method)
                        && rawPath.startsWith(TAGS_PATH))
                .findFirst()
                .orElseThrow(() -> new S3ErrorException(
                        S3ErrorCode.NOT_IMPLEMENTED,
                        "Of S3 Control, only ListTagsForResource, TagResource and UntagResource are implemented."));
        String arn = PercentDecoder.path(rawPath.substring(TAGS_PATH.length()));
        if (!arn.startsWith(Resource.ARN) || arn.equals(Resource.ARN)) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_URI, "The resource must be a bucket, such as " + Resource.ARN + "photos.");
        }
        return Optional.of(new S3ControlCall(operation, arn.substring(Resource.ARN.length())));
    }
}
