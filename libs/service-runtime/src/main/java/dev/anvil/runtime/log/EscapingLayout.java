package dev.anvil.runtime.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.LayoutBase;
import dev.anvil.model.ControlCharacters;

/**
 * Messages and exceptions can contain keys and other texts of clients. This layout escapes their control characters,
 * and indents further lines that begin like the time of an entry.
 */
public final class EscapingLayout extends LayoutBase<ILoggingEvent> {
    private final Layout<ILoggingEvent> layout;

    public EscapingLayout(Layout<ILoggingEvent> layout) {
        this.layout = layout;
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String text = layout.doLayout(event);
        return isOneLineOfAscii(text) ? text : escaped(text);
    }

    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' && i + 1 < text.length() && Character.isDigit(text.charAt(i + 1))) {
                escaped.append("\n ");
            } else if (c == '\n' || c == '\t') {
                escaped.append(c);
            } else {
                ControlCharacters.appendEscaped(c, escaped);
            }
        }
        return escaped.toString();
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
