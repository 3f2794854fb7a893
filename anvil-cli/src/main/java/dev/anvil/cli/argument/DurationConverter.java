package dev.anvil.cli.argument;

import dev.anvil.model.HumanDurationFormat;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration: {@code 90s}, {@code 15m}, {@code 24h}, {@code 7d}, {@code 2 weeks}. */
public final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        return HumanDurationFormat.parse(text)
                .orElseThrow(() -> new TypeConversionException(
                        "'" + text + "' is not a duration: write for example 90s, 15m, 24h or 7d"));
    }
}
