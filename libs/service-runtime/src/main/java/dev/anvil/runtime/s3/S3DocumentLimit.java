package dev.anvil.runtime.s3;

import dev.anvil.model.io.LimitedInputStream;
import java.io.InputStream;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.http.Abortable;

/** The SDK parses documents in memory, whatever their size. Only the content of objects is streamed. */
public final class S3DocumentLimit implements ExecutionInterceptor {
    private static final int MAX_BYTES = 1 << 20;

    /** A page has up to 1,000 keys, of 1,024 bytes before they are encoded. */
    private static final int MAX_LISTING_BYTES = 8 << 20;

    @Override
    public Optional<InputStream> modifyHttpResponseContent(
            Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
        String operation = attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME);
        if (operation.equals("GetObject") && context.httpResponse().isSuccessful()) {
            return context.responseBody();
        }
        int limit = operation.startsWith("List") ? MAX_LISTING_BYTES : MAX_BYTES;
        return context.responseBody()
                .map(body -> new LimitedInputStream(body, limit, () -> {
                    // Closing the stream would read the rest.
                    if (body instanceof Abortable connection) {
                        connection.abort();
                    }
                    return SdkClientException.create("the answer of the store is longer than " + limit + " bytes");
                }));
    }
}
