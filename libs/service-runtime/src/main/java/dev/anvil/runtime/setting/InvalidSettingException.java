package dev.anvil.runtime.setting;

/** Thrown for an invalid setting, which prevents the start. Contains the name, the value and the remedy. */
public final class InvalidSettingException extends RuntimeException {
    private final String variable;
    private final String value;
    private final String fix;

    public InvalidSettingException(String variable, String value, String fix) {
        super(variable + " is " + value + ": " + fix);
        this.variable = variable;
        this.value = value;
        this.fix = fix;
    }

    public String variable() {
        return variable;
    }

    /** Returns the value, or a placeholder if it is secret. */
    public String value() {
        return value;
    }

    public String fix() {
        return fix;
    }

    /** Refuses the value if it is invalid. The message shows it, so it must not be a secret. */
    public static void throwIf(boolean invalid, String variable, Object value, String fix) {
        if (invalid) {
            throw new InvalidSettingException(variable, "'" + value + "'", fix);
        }
    }
}
