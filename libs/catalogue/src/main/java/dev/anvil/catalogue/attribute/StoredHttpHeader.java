package dev.anvil.catalogue.attribute;

/**
 * The headers that are stored with an object and returned by reads. A new one needs only a line here, unless its values
 * are checked: see {@code ObjectMetadataHeaders}.
 */
public enum StoredHttpHeader {
    CONTENT_TYPE("Content-Type", "contentType"),
    CACHE_CONTROL("Cache-Control", "cacheControl"),
    CONTENT_DISPOSITION("Content-Disposition", "contentDisposition"),
    CONTENT_ENCODING("Content-Encoding", "contentEncoding"),
    CONTENT_LANGUAGE("Content-Language", "contentLanguage"),
    EXPIRES("Expires", "expires"),
    WEBSITE_REDIRECT("x-amz-website-redirect-location", "websiteRedirect"),
    /** Not stored for the standard class. */
    STORAGE_CLASS("x-amz-storage-class", "storageClass"),
    /** Only stored for versions that another store has sent. */
    REPLICATION_STATUS("x-amz-replication-status", "replicationStatus");

    public static final String DEFAULT_CONTENT_TYPE = "binary/octet-stream";

    private final String httpName;
    private final String storedName;

    StoredHttpHeader(String httpName, String storedName) {
        this.httpName = httpName;
        this.storedName = storedName;
    }

    public String httpName() {
        return httpName;
    }

    /** Returns the name in the database, which must never change. */
    public String storedName() {
        return storedName;
    }
}
