package dev.anvil.client.history;

/** The objects of a bucket that have a prefix, or with {@code singleKey} the object whose key is the prefix. */
public record ObjectSelection(String bucket, String prefix, boolean singleKey) {
    public static ObjectSelection wholeBucket(String bucket) {
        return new ObjectSelection(bucket, "", false);
    }

    @Override
    public String toString() {
        return prefix.isEmpty() ? bucket : bucket + "/" + prefix;
    }
}
