package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Validates the documents of bucket settings. */
public final class FuzzedSettings {
    private static final List<BucketSettingValidator> VALIDATORS = List.of(
            new CorsValidator(),
            new LifecycleValidator(),
            new BucketTagsValidator(),
            new OwnershipValidator(),
            new PublicAccessBlockValidator(),
            new WebsiteValidator());

    private FuzzedSettings() {}

    /** The stored form of a document is valid, and is stored unchanged. */
    public static void setting(byte[] input) {
        for (BucketSettingValidator validator : VALIDATORS) {
            String stored;
            try {
                stored = validator.check(input);
            } catch (S3ErrorException e) {
                if (e.code().status() == 500) {
                    throw e;
                }
                continue;
            }
            String again = validator.check(stored.getBytes(StandardCharsets.UTF_8));
            if (!again.equals(stored)) {
                throw new AssertionError(stored + " becomes " + again);
            }
        }
    }
}
