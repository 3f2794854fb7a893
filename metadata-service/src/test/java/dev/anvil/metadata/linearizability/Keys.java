package dev.anvil.metadata.linearizability;

import dev.anvil.catalogue.bucket.Versioning;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys of some buckets as clients see them. The value of a key is its entity tag, or an empty text if there is no
 * object. Refused calls throw a ServiceFailure, calls without an answer {@link Unanswered}.
 */
public interface Keys {
    /** One key in one bucket. */
    record Place(int bucket, String key) {}

    /** A prepared change. Sending it again repeats the same change. */
    interface Change {
        /** @return the value after the change */
        String send();
    }

    /** The versioning of the last bucket changes during a run. */
    int buckets();

    /**
     * @param ifMatch null: no condition
     * @param ifNoneMatch null: no condition
     */
    Change put(Place place, String value, @Nullable String ifMatch, @Nullable String ifNoneMatch);

    Change delete(Place place);

    Change copy(Place source, String ifMatch, Place place);

    /** Uploads one part. The returned change completes the upload. */
    Change upload(Place place, String part);

    Map<String, String> list(int bucket);

    String look(Place place);

    void version(int bucket, Versioning versioning);
}
