package dev.anvil.cli;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Creates only the subcommand that the arguments name. picocli inspects all subcommands by reflection in advance, which
 * takes longer than most of them run.
 */
final class LazyCommandTree {
    /** These commands describe the others. */
    private static final List<String> NEED_ALL = List.of("help", "completion");

    private LazyCommandTree() {}

    static CommandLine of(Class<?> command, List<String> arguments) {
        Optional<AnnotatedElement> named = arguments.isEmpty() || NEED_ALL.contains(arguments.getFirst())
                ? Optional.empty()
                : subcommand(command, arguments.getFirst());
        if (named.isEmpty()) {
            return withHelpOptions(new CommandLine(command));
        }
        Command group = command.getAnnotation(Command.class);
        return new CommandLine(CommandSpec.wrapWithoutInspection(command).name(group.name()))
                .addSubcommand(
                        named.get() instanceof Class<?> type
                                ? of(type, arguments.subList(1, arguments.size()))
                                : withHelpOptions(new CommandLine(named.get())));
    }

    /**
     * Gives a command and its subcommands the options for help and version. They are wrapped in another mixin, because
     * picocli expects its own before the parameters of a method, and would pass the wrong arguments.
     */
    private static CommandLine withHelpOptions(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if (spec.findOption("--help") == null) {
            spec.addMixin("help", CommandSpec.create().mixinStandardHelpOptions(true));
        }
        command.getSubcommands().values().forEach(LazyCommandTree::withHelpOptions);
        return command;
    }

    private static Optional<AnnotatedElement> subcommand(Class<?> group, String name) {
        Method[] methods = group.getDeclaredMethods();
        List<AnnotatedElement> candidates = new ArrayList<>(List.of(methods));
        candidates.addAll(List.of(group.getAnnotation(Command.class).subcommands()));
        for (AnnotatedElement candidate : candidates) {
            Command command = candidate.getAnnotation(Command.class);
            if (command != null && command.name().equals(name)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
