package dev.anvil.blob;

import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoderFactory;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Locale;

/** Parses the setting {@code ANVIL_CODER} for all services that use erasure coding. */
public final class CodingKernelSettingParser {
    private static final String VARIABLE = "ANVIL_CODER";

    private CodingKernelSettingParser() {}

    public static CodingKernelType type(String value) {
        String name = value.strip().toUpperCase(Locale.ROOT).replace('-', '_');
        try {
            return CodingKernelType.valueOf(name);
        } catch (IllegalArgumentException _) {
            throw new InvalidSettingException(VARIABLE, "'" + value + "'", "give AUTO, ISA_L, VECTOR or WORDS");
        }
    }

    public static ErasureCoderFactory coding(String value) {
        try {
            return ErasureCoderFactory.choose(type(value));
        } catch (IllegalStateException e) {
            throw new InvalidSettingException(VARIABLE, "'" + value + "'", String.valueOf(e.getMessage()));
        }
    }
}
