package dev.anvil.cli.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The output streams of this process. Each can be a terminal or not: {@code pg_dump | anvil cp - ...} shows progress.
 */
public enum StandardStream {
    OUT(1),
    ERR(2);

    private final boolean terminal;

    StandardStream(int descriptor) {
        this.terminal = isTerminal(descriptor);
    }

    private static boolean isTerminal(int descriptor) {
        try {
            String file = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString();
            return file.startsWith("/dev/pts/") || file.startsWith("/dev/tty");
        } catch (IOException _) {
            // Without /proc, Java only tells whether both input and output are terminals.
            return Terminal.isPresent();
        }
    }

    /** Returns whether a line can be redrawn. */
    boolean isInteractive() {
        return terminal && !"dumb".equals(System.getenv("TERM"));
    }

    boolean hasColours() {
        return hasColours(isInteractive(), System.getenv());
    }

    /** See <a href="https://no-color.org">NO_COLOR</a>. */
    static boolean hasColours(boolean interactive, Map<String, String> environment) {
        return interactive && environment.getOrDefault("NO_COLOR", "").isEmpty();
    }
}
