package dev.anvil.metadata.identity;

import java.util.regex.Pattern;

/**
 * The client id of a user, which S3 calls the access key id. It is part of signatures, so it must not contain '/' or
 * ','.
 */
public record ClientId(String value) {
    private static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9._@+-]{3,128}");

    public ClientId {
        if (!PATTERN.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "invalid client id: '" + value + "' (3 to 128 letters, digits, '.', '_', '@', '+' and '-')");
        }
    }

    /** As in AWS, the prefix distinguishes permanent keys from temporary ones and lets scanners find leaked keys. */
    public static ClientId create() {
        return new ClientId(IamUniqueIdGenerator.createAccessKeyId());
    }

    @Override
    public String toString() {
        return value;
    }
}
