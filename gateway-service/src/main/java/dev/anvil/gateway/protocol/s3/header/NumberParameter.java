package dev.anvil.gateway.protocol.s3.header;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.gateway.protocol.s3.S3RequestContext;
import java.util.OptionalInt;

/** Parses numeric parameters. */
public final class NumberParameter {
    private NumberParameter() {}

    public static OptionalInt of(S3RequestContext context, String name, int min, int max) {
        String text = context.parameters().get(name);
        if (text == null) {
            return OptionalInt.empty();
        }
        try {
            int number = Integer.parseInt(text);
            if (number >= min && number <= max) {
                return OptionalInt.of(number);
            }
        } catch (NumberFormatException _) {
            throw invalidArgument("Provided " + name + " not an integer or within integer range", name, text);
        }
        throw invalidArgument("Argument " + name + " must be an integer between " + min + " and " + max, name, text);
    }

    /** Returns the page size, limited to the maximum. */
    public static int page(S3RequestContext context, String name, int max) {
        String text = context.parameters().get(name);
        return text == null || text.isEmpty()
                ? max
                : Math.min(max, of(context, name, 0, Integer.MAX_VALUE).orElse(max));
    }
}
