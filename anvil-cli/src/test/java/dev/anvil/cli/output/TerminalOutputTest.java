package dev.anvil.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.HumanReadableText;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class TerminalOutputTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void keysCannotReverseTheDirectionOfALine() {
        assertThat(HumanReadableText.escaped("a\u202etxt.exe\u2066\u009b\u00e4"))
                .isEqualTo("a\\u202etxt.exe\\u2066\\x9b\u00e4");
    }

    @Test
    void resultCannotControlTheTerminal() {
        StringWriter text = new StringWriter();
        new CommandLine(new PrintingCommand()).setOut(new PrintWriter(text)).execute();
        assertThat(text).hasToString("first\nlast error  \\x1b]52;c;aWQK\\x07\\x0d\\x1b[8m\n");
    }

    @Test
    void resultKeepsOnlyTheColoursOfStyles() {
        String folder = TextStyle.FOLDER.apply(true, "a/");
        assertThat(TextStyle.escapedLines(folder + "\u001b[8m", true)).isEqualTo(folder + "\\x1b[8m");
    }

    @Command
    private static final class PrintingCommand implements Runnable {
        @Mixin
        private final CommandOutputMixin output = new CommandOutputMixin();

        @Override
        public void run() {
            output.show(null, () -> "first\nlast error  \u001b]52;c;aWQK\u0007\r\u001b[8m");
        }
    }

    @Test
    void progressShowsSpeedAndTimeLeftWithoutCountingResumedBytes() {
        try (ProgressBar bar = new ProgressBar("film.mp4")) {
            assertThat(bar.text(0)).isEqualTo("film.mp4");
            bar.expect(1_000L << 20);
            bar.totalIsKnown();
            bar.resume(500L << 20);
            bar.accept(20L << 20);
            assertThat(bar.text(10 * SECOND))
                    .endsWith("] 51%  520.0 MiB of 1000.0 MiB  2.0 MiB/s  4 min left  film.mp4");
        }
    }

    @Test
    void progressOfDeletionsIsEstimatedByTheirNumber() {
        try (ProgressBar bar = new ProgressBar("deleting")) {
            bar.text(0);
            for (int i = 0; i < 4; i++) {
                bar.expect(0);
            }
            bar.itemDone();
            assertThat(bar.text(SECOND)).isEqualTo("1/4  deleting");
            bar.totalIsKnown();
            assertThat(bar.text(2 * SECOND)).endsWith("] 25%  1/4  6 s left  deleting");
        }
    }

    @Test
    void coloursAndControlCharactersDoNotBreakATable() {
        Table table =
                new Table("KEY", "SIZE").row(TextStyle.FOLDER.cell("a/"), 1).row("b\n\u001b", 2);
        assertThat(table.render(false).lines()).containsExactly("KEY        SIZE", "a/         1", "b\\x0a\\x1b  2");
        assertThat(table.render(true).replaceAll("\u001b\\[[0-9;]+m", "")).isEqualTo(table.render(false));
        assertThat(table.render(true)).contains("\u001b[1;34ma/\u001b[0m");
    }

    @Test
    void statesHaveColoursAndRelativeTimes() {
        assertThat(new Table("SINCE")
                        .row(Instant.now().minus(Duration.ofMinutes(22)))
                        .render(false))
                .contains("22 min ago");
        assertThat(new Table("NAME", "STATE").row("down", "down").render(true)).contains("down  \u001b[1;31mdown");
    }

    @Test
    void coloursNeedATerminalWithoutNoColor() {
        assertThat(StandardStream.hasColours(true, Map.of("NO_COLOR", ""))).isTrue();
        assertThat(StandardStream.hasColours(true, Map.of("NO_COLOR", "1"))).isFalse();
        assertThat(StandardStream.hasColours(false, Map.of())).isFalse();
    }

    @Test
    void pipeGetsALineOfProgressEveryTenSeconds() {
        ByteArrayOutputStream pipe = new ByteArrayOutputStream();
        AtomicLong seconds = new AtomicLong();

        try (StatusLine status = new StatusLine(
                new PrintStream(pipe, true, StandardCharsets.UTF_8), false, () -> seconds.get() * 1_000_000_000)) {
            while (seconds.incrementAndGet() < 30) {
                status.show("second " + seconds);
            }
        }

        assertThat(pipe.toString(StandardCharsets.UTF_8)).isEqualTo("second 10\nsecond 20\n");
    }
}
