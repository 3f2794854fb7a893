package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

/** Runs short scripts, which end at the first command that fails. */
final class Shell {
    private Shell() {}

    /** Returns the output of the script. */
    static String run(String script, Object... arguments) throws IOException, InterruptedException {
        Stream<Object> command = Stream.concat(Stream.of("/bin/sh", "-ec", script, "sh"), Stream.of(arguments));
        return AnvilProcess.run(Map.of(), command.map(String::valueOf).toArray(String[]::new))
                .strip();
    }
}
