package dev.anvil.cli.argument;

import dev.anvil.client.SizeLimitParser;
import java.util.OptionalLong;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a {@link SizeLimitParser}. */
public final class SizeLimitConverter implements ITypeConverter<OptionalLong> {
    @Override
    public OptionalLong convert(String text) {
        try {
            return SizeLimitParser.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
