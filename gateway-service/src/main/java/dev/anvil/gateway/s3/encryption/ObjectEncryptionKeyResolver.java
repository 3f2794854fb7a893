package dev.anvil.gateway.s3.encryption;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.gateway.encryption.DataKey;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.gateway.encryption.ObjectDataKeyFactory;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Determines the encryption keys of objects from the headers of requests and the data in the catalogue. */
@Component
public final class ObjectEncryptionKeyResolver {
    private static final String CUSTOMER_ALGORITHM = "x-amz-server-side-encryption-customer-algorithm";
    private static final String CUSTOMER_MD5 = "x-amz-server-side-encryption-customer-key-MD5";

    private final ObjectDataKeyFactory dataKeys;

    ObjectEncryptionKeyResolver(ObjectDataKeyFactory dataKeys) {
        this.dataKeys = dataKeys;
    }

    /** Returns the encryption of a new object, as specified by the request or else by the bucket. */
    public Optional<NewObjectDataKey> forNewObject(RequestHeaders headers, Bucket bucket) {
        Optional<RequestedEncryption> requestedEncryption = EncryptionHeaders.parse(headers);
        Optional<CustomerKey> customerKey = CustomerKey.of(headers);
        if (requestedEncryption.isPresent() && customerKey.isPresent()) {
            throw EncryptionHeaders.conflict();
        }
        if (customerKey.isPresent()) {
            BucketEncryption.requireCustomerKeysAllowed(bucket);
            return customerKey.map(key -> dataKeys.create(key.bytes()));
        }
        return requestedEncryption
                .or(() -> BucketEncryption.defaultOf(bucket))
                .map(requested -> requested.createDataKey(dataKeys, bucket));
    }

    /**
     * Returns the encryption of a part, as specified when the upload was created. With SSE-C the client must send the
     * key again.
     */
    public Optional<NewObjectDataKey> forPart(RequestHeaders headers, Bucket bucket, Upload upload) {
        Optional<CustomerKey> customerKey = CustomerKey.of(headers);
        Encryption encryption = upload.attributes().protection().encryption();
        if (!(encryption instanceof Encryption.CustomerKeyCheck)) {
            refuseCustomerKey(
                    customerKey, "The multipart upload initiate did not request encryption with a customer key.");
        }
        return switch (encryption) {
            case null -> Optional.empty();
            case Encryption.ServiceKey stored -> {
                requireSameEncryption(headers, RequestedEncryption.SseS3.class);
                yield Optional.of(new NewObjectDataKey(dataKeys.unwrap(stored), stored));
            }
            case Encryption.NamedKey stored -> {
                requireSameEncryption(headers, RequestedEncryption.SseKms.class);
                yield Optional.of(new NewObjectDataKey(dataKeys.unwrap(stored), stored));
            }
            case Encryption.CustomerKeyCheck stored -> {
                // The upload may be older than the setting.
                BucketEncryption.requireCustomerKeysAllowed(bucket);
                CustomerKey key = requireMatchingKey(
                        stored,
                        customerKey,
                        "The multipart upload initiate requested encryption. Subsequent part requests must include the "
                                + "appropriate encryption parameters.");
                yield Optional.of(new NewObjectDataKey(dataKeys.fromCustomerKey(key.bytes()), stored));
            }
        };
    }

    /** Returns the data key of a stored version, for the blobs that replace its lost ones. Not for SSE-C. */
    public NewObjectDataKey forRepair(Encryption stored) {
        return new NewObjectDataKey(Objects.requireNonNull(dataKeys.keyOf(stored)), stored);
    }

    /** Some clients repeat the headers of the upload with each part. */
    private static void requireSameEncryption(RequestHeaders headers, Class<? extends RequestedEncryption> ofUpload) {
        if (EncryptionHeaders.parse(headers)
                .filter(requested -> !ofUpload.isInstance(requested))
                .isPresent()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST, "A part cannot have another encryption than its multipart upload.");
        }
    }

    /** Returns the key to decrypt a version, or throws if the request lacks the client's key. */
    public Optional<DataKey> toRead(RequestHeaders headers, ObjectVersion version) {
        if (headers.contains(EncryptionHeaders.ALGORITHM)) {
            throw S3ErrorException.invalidArgument(
                    "x-amz-server-side-encryption header is not supported for this operation.",
                    EncryptionHeaders.ALGORITHM);
        }
        return toRead(CustomerKey.of(headers), version);
    }

    public Optional<DataKey> toCopy(RequestHeaders headers, ObjectVersion source) {
        return toRead(CustomerKey.ofSource(headers), source);
    }

    private Optional<DataKey> toRead(Optional<CustomerKey> customerKey, ObjectVersion version) {
        Encryption encryption = version.attributes().protection().encryption();
        if (encryption instanceof Encryption.CustomerKeyCheck stored) {
            CustomerKey key = requireMatchingKey(
                    stored,
                    customerKey,
                    "The object was stored using a form of Server Side Encryption. The correct parameters must be "
                            + "provided to retrieve the object.");
            return Optional.of(dataKeys.fromCustomerKey(key.bytes()));
        }
        refuseCustomerKey(customerKey, "The encryption parameters are not applicable to this object.");
        return Optional.ofNullable(dataKeys.keyOf(encryption));
    }

    private CustomerKey requireMatchingKey(
            Encryption.CustomerKeyCheck stored, Optional<CustomerKey> customerKey, String missingMessage) {
        CustomerKey key =
                customerKey.orElseThrow(() -> new S3ErrorException(S3ErrorCode.INVALID_REQUEST, missingMessage));
        if (!dataKeys.matches(stored, key.bytes())) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "The provided encryption parameters did not match the ones used originally.");
        }
        return key;
    }

    private static void refuseCustomerKey(Optional<CustomerKey> customerKey, String message) {
        if (customerKey.isPresent()) {
            throw new S3ErrorException(S3ErrorCode.INVALID_REQUEST, message);
        }
    }

    /** Returns whether the request specifies an encryption. */
    public static boolean isEncryptionRequested(RequestHeaders headers) {
        return headers.contains(EncryptionHeaders.ALGORITHM) || headers.contains(CUSTOMER_ALGORITHM);
    }

    /** Adds the headers that describe the encryption. */
    public static S3Response addTo(S3Response response, Optional<Encryption> encryption, RequestHeaders request) {
        return switch (encryption.orElse(null)) {
            case null -> response;
            case Encryption.ServiceKey _ -> response.header(EncryptionHeaders.ALGORITHM, EncryptionHeaders.AES256);
            case Encryption.NamedKey stored ->
                response.header(EncryptionHeaders.ALGORITHM, EncryptionHeaders.KMS)
                        .header(EncryptionHeaders.KMS_KEY, stored.key().name())
                        .header(EncryptionHeaders.CONTEXT, request.get(EncryptionHeaders.CONTEXT))
                        .header(EncryptionHeaders.BUCKET_KEY, stored.bucketKey() ? "true" : null);
            case Encryption.CustomerKeyCheck _ ->
                response.header(CUSTOMER_ALGORITHM, EncryptionHeaders.AES256)
                        .header(
                                CUSTOMER_MD5,
                                CustomerKey.of(request).map(CustomerKey::md5).orElse(null));
        };
    }
}
