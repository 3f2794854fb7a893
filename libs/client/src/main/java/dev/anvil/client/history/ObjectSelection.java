package dev.anvil.client.history;

import dev.anvil.api.v1.RestoreRequest;
import dev.anvil.api.v1.UndoRequest;

/** The objects of a bucket that have a prefix, or with {@code singleKey} the object whose key is the prefix. */
public record ObjectSelection(String bucket, String prefix, boolean singleKey) {
    public static ObjectSelection wholeBucket(String bucket) {
        return new ObjectSelection(bucket, "", false);
    }

    /** @param at the name of a snapshot, or a time as in RFC 3339 */
    public RestoreRequest.Builder restoreTo(String at) {
        return RestoreRequest.newBuilder()
                .setBucket(bucket)
                .setPrefix(prefix)
                .setSingleKey(singleKey)
                .setAt(at);
    }

    /** @param by a filter for authors, or empty for all of them */
    public UndoRequest.Builder undo(String by, String since) {
        return UndoRequest.newBuilder()
                .setBucket(bucket)
                .setPrefix(prefix)
                .setSingleKey(singleKey)
                .setBy(by)
                .setSince(since);
    }

    @Override
    public String toString() {
        return prefix.isEmpty() ? bucket : bucket + "/" + prefix;
    }
}
