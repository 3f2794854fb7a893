package dev.anvil.cli.object;

import dev.anvil.cli.output.ProgressBar;
import dev.anvil.client.GatewayConnection;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Uploads a local folder like {@code anvil cp --recursive}, for a program that has its own connection. */
public final class FolderUpload {
    private static final int PARALLEL = 8;
    private static final long PART_BYTES = 16L << 20;

    private FolderUpload() {}

    /** Skips the files whose key exists, and returns a summary. Fails if any other file was not stored. */
    public static String addMissing(GatewayConnection server, Path folder, String bucket)
            throws IOException, InterruptedException {
        AtomicReference<@Nullable String> firstFailure = new AtomicReference<>();
        try (ProgressBar progress = ProgressBar.start(bucket);
                FolderTransfer transfer = new FolderTransfer(
                        new ObjectTransfer(server, new ObjectTransfer.Settings(null, PART_BYTES, PARALLEL), progress),
                        new FolderTransfer.Settings(
                                PARALLEL,
                                false,
                                _ -> false,
                                _ -> {},
                                failure -> firstFailure.compareAndSet(null, failure)),
                        progress)) {
            transfer.copyMissing(
                    new LocalFolder(folder),
                    new BucketFolder(server.objects(), new TransferLocation.Remote(bucket, "")));
            FolderTransfer.Totals totals = transfer.finish();
            if (totals.failed() > 0) {
                throw new CommandFailure(totals.text("loaded") + ". The first failure: " + firstFailure.get());
            }
            return totals.text("loaded");
        }
    }
}
