package dev.anvil.console.page;

import dev.anvil.model.PointInTime;
import java.util.Locale;
import org.springframework.format.Formatter;
import org.springframework.stereotype.Component;

/** Converts the parameter {@code at} of pages. Spring passes null for an empty one, which means the present. */
@Component
final class PointInTimeFormatter implements Formatter<PointInTime> {
    @Override
    public PointInTime parse(String text, Locale locale) {
        return PointInTime.parse(text);
    }

    @Override
    public String print(PointInTime point, Locale locale) {
        return point.toString();
    }
}
