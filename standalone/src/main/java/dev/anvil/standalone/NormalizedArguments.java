package dev.anvil.standalone;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The command line arguments. The command of a container may start with the program's name, and without a subcommand a
 * node is started: {@code anvil --init-cluster}.
 */
record NormalizedArguments(List<String> all) {
    private static final Set<String> PROGRAMS = Set.of("anvil", "minio");
    private static final Set<String> GLOBAL_OPTIONS = Set.of("-h", "--help", "-V", "--version");

    static NormalizedArguments of(String... arguments) {
        List<String> words = new ArrayList<>(Arrays.asList(arguments));
        if (!words.isEmpty() && PROGRAMS.contains(words.getFirst())) {
            words.removeFirst();
        }
        String command = String.join(" ", words.subList(0, Math.min(3, words.size())));
        if (command.startsWith("admin bootstrap")) {
            words.removeFirst();
        } else if (command.matches("admin nodes? invite")) {
            words.subList(0, 3).clear();
            words.addFirst(InviteCommand.NAME);
        } else if (command.matches("admin databases? move")) {
            words.subList(0, 3).clear();
            words.addFirst(MoveDatabaseCommand.NAME);
        } else if (command.matches("admin databases?( -h| --help)?|help admin databases?")) {
            // The group has only this command.
            words = List.of(MoveDatabaseCommand.NAME, "--help");
        } else if (command.matches("backup|config|rotate|help (up|join|recover|backup|config|rotate)( .*)?")) {
            words.remove("help");
            words.add("--help");
        }
        if (words.isEmpty() || words.getFirst().startsWith("-") && !GLOBAL_OPTIONS.contains(words.getFirst())) {
            words.addFirst("up");
        }
        return new NormalizedArguments(List.copyOf(words));
    }

    boolean startWith(Set<String> commands) {
        return commands.contains(all.getFirst());
    }

    String[] toArray() {
        return all.toArray(new String[0]);
    }
}
