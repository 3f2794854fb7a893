package dev.anvil.gateway.protocol.s3.object;

import java.io.ByteArrayInputStream;

/** Reads the documents of DeleteObjects. */
public final class FuzzedDeletions {
    private FuzzedDeletions() {}

    public static void deletions(byte[] input) {
        if (DeleteObjectsDocument.parse(new ByteArrayInputStream(input))
                        .deletions()
                        .size()
                > 1_000) {
            throw new AssertionError("a request may delete at most 1,000 objects");
        }
    }
}
