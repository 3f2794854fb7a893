package dev.anvil.benchmarks;

import dev.anvil.benchmarks.s3.CompareStoresCommand;
import dev.anvil.benchmarks.s3.FindBenchmarkCommand;
import dev.anvil.benchmarks.s3.RepairBenchmarkCommand;
import dev.anvil.benchmarks.s3.S3BenchmarkCommand;
import dev.anvil.benchmarks.s3.SizeBenchmarkCommand;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command {@code anvil bench}. */
@Command(
        name = "anvil bench",
        description = "Measures the throughput and latency of S3 stores.",
        mixinStandardHelpOptions = true,
        subcommands = {
            S3BenchmarkCommand.class,
            CompareStoresCommand.class,
            RepairBenchmarkCommand.class,
            FindBenchmarkCommand.class,
            SizeBenchmarkCommand.class
        },
        synopsisSubcommandLabel = "s3 | compare | repair | find | size")
public final class Bench {
    private Bench() {}

    public static void main(String[] arguments) {
        CommandLine commands = new CommandLine(new Bench());
        commands.setExecutionExceptionHandler((failure, command, _) -> {
            if (!(failure instanceof IOException)) {
                throw failure;
            }
            command.getErr().println("anvil bench: " + failure.getMessage());
            return CommandLine.ExitCode.SOFTWARE;
        });
        System.exit(commands.execute(arguments));
    }
}
