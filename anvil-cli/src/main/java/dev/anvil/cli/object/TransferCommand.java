package dev.anvil.cli.object;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments that cp, mv and sync share. */
abstract class TransferCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            converter = TransferLocation.Converter.class,
            description = "A path on this machine, or s3://BUCKET[/KEY].")
    TransferLocation source = new TransferLocation.Pipe();

    @Parameters(
            index = "1",
            paramLabel = "TARGET",
            converter = TransferLocation.Converter.class,
            description = "The same. At least one of the two is in a bucket.")
    TransferLocation target = new TransferLocation.Pipe();

    @Mixin
    final BulkTransferOptions bulkOptions = new BulkTransferOptions();

    @Mixin
    final TransferMixin transfers = new TransferMixin();

    /** Returns the exit code. */
    final int transferFolder(String verb, TransferMixin.FolderWork work) throws IOException, InterruptedException {
        return transfers.transferFolder(source, target, bulkOptions, verb, work);
    }
}
