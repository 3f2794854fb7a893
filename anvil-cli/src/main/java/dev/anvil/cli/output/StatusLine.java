package dev.anvil.cli.output;

/** A line of a terminal that shows what a command is waiting for. Prints nothing if the output is not a terminal. */
public final class StatusLine implements AutoCloseable {
    private final boolean visible = StandardStream.ERR.isInteractive();

    /** The terminal cuts long text off, because a wrapped line cannot be redrawn. */
    public void show(String text) {
        if (visible) {
            System.err.print("\r\u001b[K\u001b[?7l" + text + "\u001b[?7h");
            System.err.flush();
        }
    }

    @Override
    public void close() {
        show("");
    }
}
