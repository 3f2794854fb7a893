package dev.anvil.catalogue.bucket;

/** The versioning state of a bucket. Once enabled, it can only be suspended. */
public enum Versioning {
    OFF(""),
    ENABLED("Enabled"),
    SUSPENDED("Suspended");

    private final String document;

    Versioning(String document) {
        this.document = document;
    }

    /** Parses the value of S3's versioning document, which the catalogue stores as well. */
    public static Versioning ofDocument(String document) {
        return switch (document) {
            case "Enabled" -> ENABLED;
            case "Suspended" -> SUSPENDED;
            default ->
                throw new IllegalArgumentException(
                        "invalid versioning state: '" + document + "' (\"Enabled\" or \"Suspended\")");
        };
    }

    public String document() {
        return document;
    }

    /** Returns whether versions have ids that clients see. */
    public boolean wasEnabled() {
        return this != OFF;
    }
}
