package dev.anvil.blob;

import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Locale;
import java.util.Set;

/** Parses the setting {@code ANVIL_CODER} for all services that use erasure coding. */
public final class CodingKernelSettingParser {
    private static final String VARIABLE = "ANVIL_CODER";

    /** Existing settings may still name these. */
    private static final Set<String> FORMER_JAVA_KERNELS = Set.of("TABLE", "VECTOR", "WORDS");

    private CodingKernelSettingParser() {}

    public static CodingKernelType type(String value) {
        String name = value.strip().toUpperCase(Locale.ROOT).replace('-', '_');
        try {
            return FORMER_JAVA_KERNELS.contains(name) ? CodingKernelType.JAVA : CodingKernelType.valueOf(name);
        } catch (IllegalArgumentException _) {
            throw new InvalidSettingException(VARIABLE, "'" + value + "'", "give AUTO, ISA_L or JAVA");
        }
    }

    public static ErasureCoding coding(String value) {
        try {
            return ErasureCoding.choose(type(value));
        } catch (IllegalStateException e) {
            throw new InvalidSettingException(VARIABLE, "'" + value + "'", String.valueOf(e.getMessage()));
        }
    }
}
