package dev.anvil.cli;

import dev.anvil.cli.output.CommandOutputMixin;
import dev.anvil.model.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Reports invalid arguments in a few lines, with the option or command that was probably meant. */
public final class UsageErrorHandler implements IParameterExceptionHandler {
    /** Commands that the script {@code anvil} passes to other programs. */
    private static final List<String> OTHER_PROGRAMS =
            List.of("up", "join", "config", "backup", "recover", "rotate", "bench");

    /** Words of other tools, and ours in the order of preference. */
    private static final Map<String, List<String>> SYNONYMS = Map.ofEntries(
            Map.entry("upload", List.of("cp")),
            Map.entry("download", List.of("cp")),
            Map.entry("put", List.of("cp")),
            Map.entry("get", List.of("cp", "show")),
            Map.entry("cat", List.of("cp")),
            Map.entry("stat", List.of("head", "status")),
            Map.entry("info", List.of("head", "show", "status")),
            Map.entry("mirror", List.of("sync")),
            Map.entry("presign", List.of("share")),
            Map.entry("rename", List.of("mv")),
            Map.entry("remove", List.of("rm", "delete")),
            Map.entry("rm", List.of("delete")),
            Map.entry("ls", List.of("list")),
            Map.entry("list", List.of("ls")),
            Map.entry("copy", List.of("cp")),
            Map.entry("move", List.of("mv")),
            Map.entry("delete", List.of("rm", "remove")),
            Map.entry("configure", List.of("login")),
            Map.entry("add", List.of("create")),
            Map.entry("mkdir", List.of("mb")),
            Map.entry("revert", List.of("undo")),
            Map.entry("start", List.of("up")),
            Map.entry("stop", List.of("down")));

    /** Daily work has short commands, which people also look for in the groups. */
    private static final Map<String, String> OUTSIDE_THE_GROUP = Map.of(
            "bucket list",
            "ls",
            "bucket create",
            "mb",
            "bucket delete",
            "rb",
            "object list",
            "ls",
            "object put",
            "cp",
            "object get",
            "cp",
            "object delete",
            "rm",
            "snapshot diff",
            "diff");

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        // A mistyped option also causes other errors, such as a missing parameter.
        CommandOutputMixin.printFailure(
                command,
                name,
                unknownWord(command.getCommandSpec(), command.getUnmatchedArguments())
                        .orElse(String.valueOf(failure.getMessage())));
        command.getCommandSpec().usageMessage().abbreviateSynopsis(true).synopsisSubcommandLabel("COMMAND");
        command.getErr().println("Usage: " + command.getHelp().synopsis(0).strip());
        command.getErr().println("See `" + name + " --help`.");
        command.getErr().flush();
        return CommandLine.ExitCode.USAGE;
    }

    private static Optional<String> unknownWord(CommandSpec command, List<String> unmatched) {
        if (unmatched.isEmpty()) {
            return Optional.empty();
        }
        String word = unmatched.getFirst();
        if (word.startsWith("-")) {
            // The value may be a secret.
            String option = word.split("=", 2)[0];
            return Optional.of("unknown option '" + option + "'"
                    + question(closest(option, command.optionsMap().keySet())));
        }
        if (command.subcommands().isEmpty()) {
            return Optional.of("unexpected argument '" + word + "'");
        }
        Set<String> names = new LinkedHashSet<>(command.subcommands().keySet());
        if (command.parent() == null) {
            names.addAll(OTHER_PROGRAMS);
        }
        Optional<String> meant = SYNONYMS.getOrDefault(word, List.of()).stream()
                .filter(names::contains)
                .findFirst()
                .or(() -> closest(word, names))
                .or(() -> inOneGroup(command, word));
        Optional<String> outside = Optional.ofNullable(OUTSIDE_THE_GROUP.get(command.name() + " " + word))
                .map(name -> "`anvil " + name + "`");
        return Optional.of("unknown command '" + word + "'"
                + question(outside.or(() -> meant.map(name -> "`" + command.qualifiedName() + " " + name + "`"))));
    }

    /** Finds {@code bucket watch} for {@code watch}, unless several groups have such a command. */
    private static Optional<String> inOneGroup(CommandSpec command, String word) {
        List<String> found = command.subcommands().values().stream()
                .filter(group -> group.getSubcommands().containsKey(word))
                .map(group -> group.getCommandName() + " " + word)
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static String question(Optional<String> meant) {
        return meant.map(word -> ". Did you mean " + word + "?").orElse("");
    }

    /** A wrong suggestion is worse than none, so about one mistake in four letters is accepted. */
    private static Optional<String> closest(String word, Collection<String> candidates) {
        String typed = withoutDashes(word);
        int tolerance = (typed.length() + 2) / 4;
        return candidates.stream()
                .filter(candidate -> EditDistance.between(typed, withoutDashes(candidate)) <= tolerance
                        || (typed.length() > 2 && withoutDashes(candidate).startsWith(typed)))
                .min(Comparator.comparingInt(candidate -> EditDistance.between(typed, withoutDashes(candidate))));
    }

    private static String withoutDashes(String word) {
        return word.replaceFirst("^-+", "");
    }
}
