package dev.anvil.gateway.operation.bucket;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.encryption.DataKey;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.operation.encryption.NewDataKey;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;

/** The key that a client sends with each request (SSE-C). {@link #toString} does not reveal it. */
public final class CustomerKey implements RequestedEncryption {
    private final byte[] bytes;

    public CustomerKey(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public NewDataKey createDataKey(DataKeyFactory dataKeys, Bucket bucket) {
        check(dataKeys, bucket);
        return dataKeys.create(bytes);
    }

    @Override
    public void check(DataKeyFactory dataKeys, Bucket bucket) {
        BucketEncryption.requireCustomerKeysAllowed(bucket);
    }

    /** Returns the data key of stored content, or throws if it was encrypted with another key. */
    public DataKey dataKey(DataKeyFactory dataKeys, Encryption.CustomerKeyCheck stored) {
        if (!dataKeys.matches(stored, bytes)) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "The provided encryption parameters did not match the ones used originally.");
        }
        return dataKeys.fromCustomerKey(bytes);
    }

    @Override
    public String toString() {
        return "CustomerKey[hidden]";
    }
}
