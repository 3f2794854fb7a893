package dev.anvil.console.page;

import org.springframework.http.HttpStatus;

/** Thrown by controllers to show a problem to the person. */
public final class ProblemException extends RuntimeException {
    private final transient Problem problem;

    public ProblemException(HttpStatus status, String title, String explanation) {
        super(title + ": " + explanation);
        this.problem = new Problem(status, title, explanation);
    }

    public Problem problem() {
        return problem;
    }
}
