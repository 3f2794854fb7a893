package dev.anvil.cli.object;

import dev.anvil.cli.history.PurgeObjectCommand;
import picocli.CommandLine.Command;

/** The command group for objects. */
@Command(
        name = "object",
        description = "Show the metadata of an object, or erase it with its history.",
        footer = {"", "`anvil ls`, `anvil cp` and `anvil rm` list, transfer and delete objects."},
        subcommands = {HeadObjectCommand.class, PurgeObjectCommand.class})
public final class ObjectCommands {}
