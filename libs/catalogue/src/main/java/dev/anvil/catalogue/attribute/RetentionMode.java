package dev.anvil.catalogue.attribute;

/** The mode of a retention: governance can be bypassed with a special permission, compliance cannot. */
public enum RetentionMode {
    GOVERNANCE,
    COMPLIANCE
}
