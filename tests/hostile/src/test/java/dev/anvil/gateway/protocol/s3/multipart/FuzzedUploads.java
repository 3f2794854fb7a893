package dev.anvil.gateway.protocol.s3.multipart;

import java.io.ByteArrayInputStream;

/** Reads the documents of CompleteMultipartUpload. */
public final class FuzzedUploads {
    private FuzzedUploads() {}

    public static void completion(byte[] input) {
        CompleteUploadDocument.parse(new ByteArrayInputStream(input));
    }
}
