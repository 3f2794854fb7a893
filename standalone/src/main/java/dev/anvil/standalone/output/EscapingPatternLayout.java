package dev.anvil.standalone.output;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.anvil.cli.output.HumanReadableText;
import java.util.regex.Pattern;

/**
 * Messages and exceptions can contain keys and other texts of clients. This layout escapes their control characters,
 * and indents further lines that begin like the time of an entry.
 */
final class EscapingPatternLayout extends PatternLayout {
    private static final Pattern LINE_WITH_DIGIT = Pattern.compile("\n(?=\\d)");

    @Override
    public String doLayout(ILoggingEvent event) {
        String text = super.doLayout(event);
        return isOneLineOfAscii(text)
                ? text
                : LINE_WITH_DIGIT.matcher(HumanReadableText.escapedLines(text)).replaceAll("\n ");
    }

    /** Each request writes such a line. */
    private static boolean isOneLineOfAscii(String text) {
        for (int i = 0; i < text.length() - 1; i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~') {
                return false;
            }
        }
        return true;
    }
}
