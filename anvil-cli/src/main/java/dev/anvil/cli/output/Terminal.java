package dev.anvil.cli.output;

import java.io.Console;
import java.util.Optional;

/** Questions to the person who runs a command. There is no answer without a terminal, or at the end of its input. */
public final class Terminal {
    private Terminal() {}

    /** Returns whether both the input and the output are terminals. */
    public static boolean isPresent() {
        return console().isPresent();
    }

    public static Optional<String> ask(String prompt) {
        return console().map(console -> console.readLine("%s", prompt));
    }

    /** Returns whether the answer is yes. */
    public static boolean confirm(String question) {
        String answer = ask(question + " [y/N] ").orElse("").strip();
        return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
    }

    /** Does not show what is typed. */
    public static Optional<String> askSecret(String prompt) {
        return console().map(console -> console.readPassword("%s", prompt)).map(String::new);
    }

    private static Optional<Console> console() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }
}
