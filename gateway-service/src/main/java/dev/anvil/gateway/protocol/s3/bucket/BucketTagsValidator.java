package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.gateway.protocol.s3.header.TagCodec;

/** Validates the tags of a bucket. */
final class BucketTagsValidator implements BucketSettingValidator {
    @Override
    public String check(byte[] document) {
        return BucketTaggingXml.document(TagCodec.of(document, TagCodec.MAX_OF_BUCKET));
    }
}
