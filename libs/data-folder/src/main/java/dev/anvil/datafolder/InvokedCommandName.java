package dev.anvil.datafolder;

/** The name by which the user called {@code anvil}, so that suggested commands can be copied. */
public final class InvokedCommandName {
    private InvokedCommandName() {}

    public static String asTyped() {
        String typed = System.getenv("ANVIL_COMMAND");
        return typed == null || typed.isBlank() ? "anvil" : typed;
    }

    /** Returns a command to suggest. Without its folder, {@code up} would start another, empty store. */
    public static String withFolder(String arguments, DataFolder folder) {
        return asTyped() + " " + arguments + " --data " + folder;
    }
}
