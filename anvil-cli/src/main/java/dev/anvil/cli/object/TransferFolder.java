package dev.anvil.cli.object;

import dev.anvil.client.ObjectServiceClient;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A local folder or a prefix in a bucket. The names of its entries are relative, with slashes. */
sealed interface TransferFolder permits LocalFolder, BucketFolder {
    /** The order of S3's listings. It differs from that of strings for characters above U+FFFF. */
    Comparator<String> ORDER =
            (a, b) -> Arrays.compareUnsigned(a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8));

    record Entry(String name, TransferItem item) {}

    /** Reads a listing step by step, so that its size does not matter. */
    interface Cursor {
        /** Returns null at the end. */
        @Nullable
        Entry next() throws InterruptedException;
    }

    static TransferFolder of(TransferLocation location, ObjectServiceClient objects) {
        return switch (location) {
            case TransferLocation.Local local -> new LocalFolder(local.path());
            case TransferLocation.Remote remote -> new BucketFolder(objects, remote.asFolder());
            case TransferLocation.Pipe _ -> throw new CommandFailure("a folder cannot be copied from or to a pipe");
        };
    }

    /** Lists the entries at all depths in {@link #ORDER}. A folder that does not exist is empty. */
    Cursor list(Predicate<String> excluded) throws IOException;

    /** Returns the location for an entry with this name. Fails unless it is inside this folder. */
    TransferLocation resolve(String name) throws IOException;

    /** Deletes the folders that the deletion of this entry has left empty, except for this folder itself. */
    void pruneAbove(String name) throws IOException;
}
