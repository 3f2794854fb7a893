package dev.anvil.cli.object;

import dev.anvil.cli.history.PurgeObjectCommand;
import dev.anvil.cli.history.UndeleteObjectsCommand;
import picocli.CommandLine.Command;

/** The command group for objects. */
@Command(
        name = "object",
        aliases = "objects",
        description = "Upload, download, copy, list, delete and undelete objects.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PutObject.class,
            GetObject.class,
            CopyObject.class,
            ListObjects.class,
            HeadObject.class,
            RemoveObjects.class,
            UndeleteObjectsCommand.class,
            PurgeObjectCommand.class
        })
public final class ObjectCommands {}
