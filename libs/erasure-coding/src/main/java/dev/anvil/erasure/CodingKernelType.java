package dev.anvil.erasure;

/** The values of the setting {@code ANVIL_CODER}. */
public enum CodingKernelType {
    /** ISA-L if it works on this machine, and otherwise Java. */
    AUTO,
    ISA_L,
    JAVA
}
