package dev.anvil.standalone.process;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts this program again, with the same JVM and class path. In a session of its own it survives the terminal, and
 * Ctrl-C does not reach it.
 *
 * @param mainClass the class to start if the program does not run from a single jar
 */
public record SelfLauncher(Class<?> mainClass) {
    private static final String SETSID = "/usr/bin/setsid";

    /** Returns the options with which this JVM was started. */
    public static List<String> ownJvmOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments();
    }

    /** Returns the beginning of a command that runs in a session of its own, if the system has the tool for it. */
    public static List<String> inOwnSession() {
        return new File(SETSID).canExecute() ? List.of(SETSID) : List.of();
    }

    /** Returns the command without {@link #inOwnSession}. */
    public List<String> command(List<String> jvmOptions, List<String> arguments) {
        String classPath = System.getProperty("java.class.path");
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current()
                .info()
                .command()
                .orElse(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(jvmOptions);
        if (classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator)) {
            command.addAll(List.of("-jar", classPath));
        } else {
            command.addAll(List.of("-cp", classPath, mainClass.getName()));
        }
        command.addAll(arguments);
        return command;
    }
}
