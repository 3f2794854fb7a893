package dev.anvil.metadata.identity;

import java.security.SecureRandom;
import java.util.regex.Pattern;

/** The secret of a user, which S3 calls the secret access key. {@link #toString} does not reveal it. */
public record ClientSecret(String value) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Pattern PATTERN = Pattern.compile("[\\x21-\\x7e]{8,128}");
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final int CHARACTERS = 40;

    public ClientSecret {
        if (!PATTERN.matcher(value).matches()) {
            throw new IllegalArgumentException("a client secret has 8 to 128 visible ASCII characters");
        }
    }

    public static ClientSecret create() {
        return new ClientSecret(RandomText.of(RANDOM, ALPHABET, CHARACTERS));
    }

    @Override
    public String toString() {
        return "ClientSecret[hidden]";
    }
}
