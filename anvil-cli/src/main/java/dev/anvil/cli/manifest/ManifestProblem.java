package dev.anvil.cli.manifest;

/** A mistake in a line of a manifest. */
final class ManifestProblem extends RuntimeException {
    private final int line;

    ManifestProblem(int line, String message) {
        super(message);
        this.line = line;
    }

    int line() {
        return line;
    }
}
