package dev.anvil.fuzz;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;

/** The entry point for Jazzer. */
public final class Fuzzer {
    private Fuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) throws IOException, InterruptedException {
        try {
            FuzzedInput.of(input).check();
        } catch (FuzzedParser.TooExpensive e) {
            // The instrumentation copies the strings that a parser compares, which can cost far more than the parser.
            if (!passesWithoutInstrumentation(input)) {
                throw e;
            }
        }
    }

    private static boolean passesWithoutInstrumentation(byte[] input) throws IOException, InterruptedException {
        Process check = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Fuzzer.class.getName())
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT)
                .start();
        try (OutputStream stream = check.getOutputStream()) {
            stream.write(input);
        }
        return check.waitFor() == 0;
    }

    /** Checks the input on standard input. */
    public static void main(String[] arguments) throws IOException {
        FuzzedInput.of(System.in.readAllBytes()).check();
        // Some parsers have started threads.
        System.exit(0);
    }
}
