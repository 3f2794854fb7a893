package dev.anvil.cli.object;

import dev.anvil.cli.argument.ObjectReference;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "put", description = "Upload a file, like `anvil cp FILE s3://BUCKET/KEY`.")
final class PutObjectCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "FILE", description = "The file to upload, or - for standard input.")
    private String source = "";

    @Parameters(
            index = "1",
            paramLabel = "BUCKET/KEY",
            converter = ObjectReference.WithKey.class,
            description = "The object to create.")
    private ObjectReference target = new ObjectReference("", "");

    @Mixin
    private final TransferMixin transfers = new TransferMixin();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return transfers.copyOne(TransferLocation.local(source), "", TransferLocation.Remote.of(target), false);
    }
}
