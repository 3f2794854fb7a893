package dev.anvil.cli.history;

import dev.anvil.cli.argument.BucketNameConverter;
import picocli.CommandLine.Parameters;

/** The first parameter of the commands for the snapshots and branches of a bucket. */
final class BucketParameter {
    @Parameters(
            index = "0",
            paramLabel = "BUCKET",
            converter = BucketNameConverter.class,
            description = "The name of the bucket.")
    private String name = "";

    String name() {
        return name;
    }
}
