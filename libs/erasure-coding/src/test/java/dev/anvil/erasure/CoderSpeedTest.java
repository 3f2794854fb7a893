package dev.anvil.erasure;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Compares each coder with the speed of ISA-L in C, by CPU time and in the same run, since only the ratio is
 * meaningful. It takes minutes and needs an idle machine.
 * Requires a C compiler and the header of ISA-L.
 */
@RunsIn(Level.BY_HAND)
class CoderSpeedTest {
    private static final int DECISIVE_LENGTH = 256 << 10;
    /** The offset of an array's content in a cache line. */
    private static final int OF_ARRAYS = 16;

    @TempDir
    static Path folder;

    private record Speeds(double limit, double limitOfArrays, double isaL, double inJava) {
        @Override
        public String toString() {
            return "C %.1f, C where arrays lie %.1f, JNI %.1f (%.2f, %.2f), Java %.1f (%.2f, %.2f) GB/s"
                    .formatted(
                            limit,
                            limitOfArrays,
                            isaL,
                            isaL / limit,
                            isaL / limitOfArrays,
                            inJava,
                            inJava / limit,
                            inJava / limitOfArrays);
        }
    }

    @Test
    void codersReachTheirShareOfTheSpeedOfIsal() throws IOException, InterruptedException, RunnerException {
        Path limit = compiled();
        var soft = new SoftAssertions();
        for (int length : new int[] {64 << 10, DECISIVE_LENGTH, 1 << 20}) {
            Speeds speeds = speeds(limit, length);
            System.out.printf("4+2, units of %d KiB: %s%n", length >> 10, speeds);
            if (length == DECISIVE_LENGTH) {
                soft.assertThat(speeds.isaL()).as("JNI").isGreaterThan(0.9 * speeds.limit());
                soft.assertThat(speeds.inJava()).as("Java").isGreaterThan(0.15 * speeds.limit());
            }
        }
        soft.assertAll();
    }

    /**
     * The limit is measured before and after the coders. The higher value counts, because the speed of the machine
     * varies.
     */
    private static Speeds speeds(Path program, int length) throws IOException, InterruptedException, RunnerException {
        double limit = limitOf(program, length, 0);
        double limitOfArrays = limitOf(program, length, OF_ARRAYS);
        double isaL = speedOf(CodingKernelType.ISA_L, length);
        double inJava = speedOf(CodingKernelType.JAVA, length);
        return new Speeds(
                Math.max(limit, limitOf(program, length, 0)),
                Math.max(limitOfArrays, limitOf(program, length, OF_ARRAYS)),
                isaL,
                inJava);
    }

    private static double speedOf(CodingKernelType choice, int length) throws RunnerException {
        var options = new OptionsBuilder()
                .include(CoderBenchmark.class.getName())
                .param("choice", choice.name())
                .param("length", String.valueOf(length))
                .mode(Mode.AverageTime)
                .warmupIterations(5)
                .warmupTime(TimeValue.milliseconds(400))
                .measurementIterations(15)
                .measurementTime(TimeValue.milliseconds(100))
                .forks(1)
                .addProfiler(ProcessorTime.class)
                .build();
        Result<?> nanos = requireNonNull(
                new Runner(options).runSingle().getSecondaryResults().get(ProcessorTime.NANOS));
        return CoderBenchmark.DATA * length / nanos.getStatistics().getPercentile(50);
    }

    private static Path compiled() throws IOException, InterruptedException {
        Path source = Path.of("src/test/native/limit.c").toAbsolutePath();
        assertThat(Files.exists(source)).isTrue();
        Path program = folder.resolve("limit");
        run("gcc", "-std=gnu23", "-O2", "-o", program.toString(), source.toString(), "-lisal");
        return program;
    }

    private static double limitOf(Path program, int length, int offset) throws IOException, InterruptedException {
        return Double.parseDouble(run(
                program.toString(),
                String.valueOf(CoderBenchmark.DATA),
                String.valueOf(CoderBenchmark.PARITY),
                String.valueOf(length),
                String.valueOf(offset)));
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String message = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(message).isZero();
        return message.strip();
    }
}
