package dev.anvil.gateway.security.acl;

import java.util.Arrays;
import java.util.Optional;

/** Decides who owns an object that another account writes to a bucket. */
public enum ObjectOwnership {
    /** The writer of the object. This is the default. */
    OBJECT_WRITER("ObjectWriter"),
    /** The bucket's owner if the writer sets the ACL {@code bucket-owner-full-control}, otherwise the writer. */
    BUCKET_OWNER_PREFERRED("BucketOwnerPreferred"),
    /** The bucket's owner. Access control lists are disabled. */
    BUCKET_OWNER_ENFORCED("BucketOwnerEnforced");

    private final String headerValue;

    ObjectOwnership(String headerValue) {
        this.headerValue = headerValue;
    }

    /** The value in documents and headers. */
    public String headerValue() {
        return headerValue;
    }

    public static Optional<ObjectOwnership> of(String headerValue) {
        return Arrays.stream(values())
                .filter(ownership -> ownership.headerValue.equals(headerValue))
                .findFirst();
    }
}
