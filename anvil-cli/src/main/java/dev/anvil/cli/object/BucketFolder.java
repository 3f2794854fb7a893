package dev.anvil.cli.object;

import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ObjectSummary;
import dev.anvil.client.ObjectServiceClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The objects with a prefix that is empty or ends with a slash. */
record BucketFolder(ObjectServiceClient objects, TransferLocation.Remote location) implements TransferFolder {
    @Override
    public Cursor list(Predicate<String> excluded) {
        return new Cursor() {
            private final Deque<Entry> entries = new ArrayDeque<>();
            private String token = "";
            private boolean more = true;

            @Override
            public @Nullable Entry next() throws InterruptedException {
                while (entries.isEmpty() && more) {
                    ListObjectsResponse page =
                            SlowDownRetry.call(() -> objects.list(location.bucket(), location.key(), "", token));
                    for (ObjectSummary object : page.getObjectsList()) {
                        String name = object.getKey().substring(location.key().length());
                        if (!excluded.test(name)) {
                            entries.add(new Entry(
                                    name,
                                    new TransferItem.StoredObject(
                                            location.bucket(), ObjectServiceClient.info(object), "")));
                        }
                    }
                    token = page.getNextPageToken();
                    more = !token.isEmpty();
                }
                return entries.poll();
            }
        };
    }

    @Override
    public TransferLocation resolve(String name) {
        return new TransferLocation.Remote(location.bucket(), location.key() + name);
    }

    @Override
    public void pruneAbove(String name) {
        // A prefix ends with its last object.
    }

    boolean overlaps(BucketFolder other) {
        return location.bucket().equals(other.location.bucket())
                && (location.key().startsWith(other.location.key())
                        || other.location.key().startsWith(location.key()));
    }

    @Override
    public String toString() {
        return location.toString();
    }
}
