package dev.anvil.benchmarks.s3;

/**
 * A response.
 *
 * @param bytes the length of its body
 * @param text the start of its body if it is an error or the response to a POST, else empty
 * @param etag the value of its header ETag, or empty
 * @param keepsConnection whether another request may follow on the same connection
 */
record S3HttpResponse(int status, long bytes, String text, String etag, boolean keepsConnection) {
    private static final int FIRST_FAILURE_STATUS = 300;

    static boolean isFailure(int status) {
        return status >= FIRST_FAILURE_STATUS;
    }
}
