package dev.anvil.gateway.operation.body;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Decodes bodies with the encoding {@code aws-chunked}. */
public final class FuzzedBodies {
    private static final int MAX_TRAILER_BYTES = 32 << 10;

    private FuzzedBodies() {}

    /** The first byte selects whether the chunks are signed. */
    public static void awsChunked(byte[] input) throws IOException {
        boolean signed = input.length > 0 && input[0] == 's';
        AwsChunkedStream body = new AwsChunkedStream(
                new ByteArrayInputStream(input, Math.min(1, input.length), input.length), signed, _ -> {});
        long decoded = body.transferTo(OutputStream.nullOutputStream());
        if (decoded > input.length) {
            throw new AssertionError(input.length + " bytes were decoded to " + decoded);
        }
        if (body.trailersAsSigned().length > MAX_TRAILER_BYTES) {
            throw new AssertionError("trailing headers of " + body.trailersAsSigned().length + " bytes are kept");
        }
    }
}
