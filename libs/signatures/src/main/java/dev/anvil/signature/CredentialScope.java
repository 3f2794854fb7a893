package dev.anvil.signature;

import java.util.Optional;

/** The credential scope of a signature: day ({@code yyyyMMdd}), region and service. */
record CredentialScope(String day, String region, String service, String terminal) {
    static final String SERVICE = "s3";
    static final String TERMINAL = "aws4_request";
    private static final int PARTS = 4;

    /** Parses {@code day/region/service/aws4_request}. */
    static Optional<CredentialScope> parse(String text) {
        String[] parts = text.split("/", -1);
        return parts.length == PARTS
                ? Optional.of(new CredentialScope(parts[0], parts[1], parts[2], parts[3]))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return day + "/" + region + "/" + service + "/" + terminal;
    }
}
