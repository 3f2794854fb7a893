package dev.anvil.cli.admin;

import java.util.Comparator;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Sorts the subcommands (verbs) of each command group (noun) in the help. By default, picocli sorts them by name.
 */
final class SubcommandOrder implements IModelTransformer {
    private static final List<String> ORDER = List.of(
            "create",
            "set",
            "grant",
            "revoke",
            "list",
            "show",
            "add",
            "replace",
            "remove",
            "update",
            "reset-secret",
            "rotate",
            "set-public",
            "delete-policy",
            "delete",
            "test",
            "count",
            "retry",
            "cancel",
            "shards",
            "maintenance",
            "drain",
            "decommission",
            "activate",
            "status",
            "resume");

    @Override
    public CommandSpec transform(CommandSpec admin) {
        admin.subcommands().values().forEach(noun -> sort(noun.getCommandSpec()));
        return admin;
    }

    private static void sort(CommandSpec noun) {
        List<CommandLine> verbs = noun.subcommands().values().stream()
                .sorted(Comparator.comparingInt(verb -> ORDER.indexOf(verb.getCommandName())))
                .toList();
        verbs.forEach(verb -> noun.removeSubcommand(verb.getCommandName()));
        verbs.forEach(verb -> noun.addSubcommand(verb.getCommandName(), verb));
    }
}
