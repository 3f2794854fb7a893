package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "get", description = "Download an object, like `anvil cp s3://BUCKET/KEY FILE`.")
final class GetObjectCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object to download.")
    private ObjectReference source = new ObjectReference("", "");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "A file or folder, or - for standard output (default: the current folder).")
    private String target = ".";

    @Mixin
    private final VersionOption version = new VersionOption();

    @Mixin
    private final TransferMixin transfers = new TransferMixin();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return transfers.copyOne(
                TransferLocation.Remote.of(source), version.id(), TransferLocation.local(target), false);
    }
}
